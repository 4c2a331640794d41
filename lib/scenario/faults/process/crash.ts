import { z } from 'zod';
import { allAfterSettled } from '../../../core/async/all-after-settled.ts';
import type { Clock } from '../../../core/async/clock.ts';
import type { Service, ServiceState } from '../../../core/cluster/service.ts';
import { awaitStartup } from '../../../core/cluster/service-startup.ts';
import { HarnessError } from '../../../core/errors/errors.ts';
import type { Proof } from '../../../core/history/format/fault-events.ts';
import { type FaultSpec, fault } from '../../../core/model/fault.ts';
import { duration } from '../../../core/schema/duration.ts';
import { recipe } from '../../../core/schema/recipe.ts';
import {
  awaitProof,
  managerOf,
  nameOf,
  proofOfStart,
  startStoppedServices,
  statesOf,
} from '../proofs.ts';

const settings = z.strictObject({
  program: z
    .string()
    .min(1)
    .describe('The name of the program, as `ps -e` shows it: nginx, corosync.'),
});

/** Sends SIGKILL to one program in the target's services. Its supervisor there must restart it. */
export const crash = recipe({
  word: 'crash',
  options: settings.extend({
    lasts: duration
      .exactOptional()
      .describe(
        'How long the service is left to recover by itself. If it has exited with the program, it is then started. Default: 3 s.',
      ),
  }),
  make: ({ program, lasts = 3_000 }): FaultSpec => ({
    kind: 'crash',
    settings: { program },
    lastsMs: lasts,
  }),
});

const GONE_WITHIN_MS = 15_000;

/** The kernel truncates process names to this length. */
const NAME_LENGTH = 15;

/**
 * Lists the live processes of that name in this cgroup. A container may also see those of others.
 */
const FIND = `own=$(cat /proc/self/cgroup); cd /proc; for pid in [0-9]*; do
  read -r stat < $pid/stat || continue
  case $stat in "$pid ($1) "[!Z]*) [ $pid != $$ ] && [ "$(cat $pid/cgroup)" = "$own" ] && echo $pid;; esac
done 2> /dev/null; true`;

/**
 * Kills one process of a service. The fault's time is between the start and the end of the kill
 * command.
 */
export const crashFault = fault({
  kind: 'crash',
  builder: crash,
  affects: 'services',
  needs: [],
  settings,
  inject: async ({ clock, machines, services }, { program }) => {
    const before = await statesOf(services);
    const found = await allAfterSettled(
      services.map(async (service) => ({
        service,
        pids: await pidsIn(service, program),
        startedAt: before.get(service)?.startedAt,
      })),
    );
    const victims = found.filter(({ pids }) => pids.length > 0);
    const orderedAt = clock.now();
    await allAfterSettled(
      victims.map(({ service, pids }) =>
        pids.includes('1') && service.crash !== undefined
          ? service.crash()
          : service.exec(['sh', '-c', 'kill -9 "$@"', 'kill', ...pids]),
      ),
    );
    const uncertaintyMs = (clock.now() - orderedAt) / 2;
    return {
      at: orderedAt + uncertaintyMs,
      uncertaintyMs,
      orderedAt,
      prove: () =>
        allAfterSettled(
          machines.map(({ name }) => proofOfCrash(program, victims, { machine: name, clock })),
        ),
      proveHealed: () =>
        allAfterSettled(
          [...before].map(([service, state]) => proofOfRunning(service, state, clock)),
        ),
    };
  },
  heal: ({ services }) => startStoppedServices(services),
});

/**
 * Verifies that the service survived or was started again. Restarting the program inside it is the
 * product's job.
 */
async function proofOfRunning(
  service: Service,
  before: ServiceState,
  clock: Clock,
): Promise<Proof> {
  const { running, pid } = await service.state();
  if (!running || pid !== before.pid) return proofOfStart(service, before);
  await awaitStartup(service, { clock });
  return {
    statement: `${nameOf(service)} runs`,
    observedFrom: managerOf(service),
    observed: `pid ${pid}`,
    holds: true,
  };
}

async function pidsIn(service: Service, program: string): Promise<readonly string[]> {
  if (!(await service.state()).running) return [];
  if (service.supervisor !== undefined)
    return (await service.supervisor.pidsOf(program.slice(0, NAME_LENGTH))).map(String);
  const { exitCode, output } = await service.exec([
    'sh',
    '-c',
    FIND,
    'find',
    program.slice(0, NAME_LENGTH),
  ]);
  if (exitCode === 0) return output.match(/^\d+$/gm) ?? [];
  throw new HarnessError(
    'CRASH',
    `the processes of ${nameOf(service)} can't be listed: ${output.trim()}`,
    {
      hint: 'Its image needs sh and cat. The fault `kill` needs neither.',
    },
  );
}

interface Victim {
  readonly service: Service;
  readonly pids: readonly string[];
  /** When its container was started. After a restart, other processes have the same pids. */
  readonly startedAt: number | undefined;
}

/** Polls, because a service that exits with its program cannot be queried for a short time. */
function proofOfCrash(
  program: string,
  victims: readonly Victim[],
  { machine, clock }: { readonly machine: string; readonly clock: Clock },
): Promise<Proof> {
  const there = victims.filter(({ service }) => service.machine === machine);
  const leftOf = async ({ service, pids, startedAt }: Victim): Promise<readonly string[]> => {
    if ((await service.state()).startedAt !== startedAt) return [];
    const now = await pidsIn(service, program).catch(() => pids);
    return pids.filter((pid) => now.includes(pid));
  };
  return awaitProof({
    statement: `${program} ran on ${machine}, and those processes are gone`,
    observedFrom: 'its process table',
    clock,
    withinMs: GONE_WITHIN_MS,
    poll: async () => {
      if (there.length === 0)
        return { done: { observed: 'no program of that name ran there', holds: false } };
      const left = (await allAfterSettled(there.map(leftOf))).flat();
      if (left.length > 0) return { state: `not yet confirmed gone: ${left.join(', ')}` };
      return {
        done: { observed: `gone: ${there.flatMap(({ pids }) => pids).join(', ')}`, holds: true },
      };
    },
  });
}
