import { z } from 'zod';
import { allEnded } from '../core/all-ended.ts';
import { duration } from '../core/duration-schema.ts';
import { type FaultSpec, fault } from '../core/fault.ts';
import type { Proof } from '../core/history.ts';
import { recipe } from '../core/recipe.ts';
import type { Service } from '../core/service.ts';
import { proofOfLife, startWhatIsDown } from './proofs.ts';

const settings = z.strictObject({
  program: z.string().min(1).describe('Its name, as `ps -e` has it: nginx, corosync.'),
});

/** SIGKILL of one program within the services of the target. Whoever supervises it there must start it again. */
export const crash = recipe({
  word: 'crash',
  options: settings.extend({
    lasts: duration
      .exactOptional()
      .describe(
        'How long it is left to the service; 3 s if not given. One that has ended with its program is started then.',
      ),
  }),
  make: ({ program, lasts = 3_000 }): FaultSpec => ({
    kind: 'crash',
    settings: { program },
    lastsMs: lasts,
  }),
});

/** The kernel keeps so much of a name. */
const NAME_LENGTH = 15;

/** Living processes of that name in this control group: a container may see those of others. */
const FIND = `own=$(cat /proc/self/cgroup); cd /proc; for pid in [0-9]*; do
  read -r stat < $pid/stat || continue
  case $stat in "$pid ($1) "[!Z]*) [ $pid != $$ ] && [ "$(cat $pid/cgroup)" = "$own" ] && echo $pid;; esac
done 2> /dev/null; true`;

/** The death of one process among those of a service. The instant lies between the order and its end. */
export const crashFault = fault({
  kind: 'crash',
  builder: crash,
  befalls: 'services',
  needs: [],
  settings,
  inject: async ({ clock, machines, services }, { program }) => {
    const found = await allEnded(
      services.map(async (service) => ({ service, pids: await pidsIn(service, program) })),
    );
    const victims = found.filter(({ pids }) => pids.length > 0);
    const orderedAt = clock.now();
    await allEnded(
      victims.map(({ service, pids }) => service.exec(['sh', '-c', 'kill -9 "$@"', 'sh', ...pids])),
    );
    const uncertaintyMs = (clock.now() - orderedAt) / 2;
    return {
      ...{ at: orderedAt + uncertaintyMs, uncertaintyMs, orderedAt },
      prove: () =>
        allEnded(
          machines.map(({ name }) =>
            proofOfCrash(
              program,
              name,
              victims.filter(({ service }) => service.machine === name),
            ),
          ),
        ),
      proveHealed: () => allEnded(services.map((service) => proofOfLife(service, clock))),
    };
  },
  heal: ({ services }) => startWhatIsDown(services),
});

/** None in a service that has ended, also while it was asked. */
async function pidsIn(service: Service, program: string): Promise<readonly string[]> {
  try {
    const { exitCode, output } = await service.exec([
      'sh',
      '-c',
      FIND,
      'sh',
      program.slice(0, NAME_LENGTH),
    ]);
    if (exitCode === 0) return output.match(/^\d+$/gm) ?? [];
    throw new Error(`the processes of ${service.name} can't be listed: ${output.trim()}`);
  } catch (error) {
    if ((await service.state()).running) throw error;
    return [];
  }
}

interface Victim {
  readonly service: Service;
  readonly pids: readonly string[];
}

async function proofOfCrash(
  program: string,
  machine: string,
  victims: readonly Victim[],
): Promise<Proof> {
  const each = await allEnded(
    victims.map(async ({ service, pids }) =>
      (await pidsIn(service, program)).filter((pid) => pids.includes(pid)),
    ),
  );
  const left = each.flat();
  const before = victims.flatMap(({ pids }) => pids);
  return {
    claim: `${program} ran on ${machine}, and those processes are gone`,
    vantage: 'its table of processes',
    observed:
      before.length === 0
        ? 'no program of that name ran there'
        : `before: ${before.join(', ')}; left: ${left.join(', ') || 'none'}`,
    holds: before.length > 0 && left.length === 0,
  };
}
