import { z } from 'zod';
import { allAfterSettled } from '../../core/async/all-after-settled.ts';
import type { Clock } from '../../core/async/clock.ts';
import { duration } from '../../core/schema/duration.ts';
import { recipe } from '../../core/schema/recipe.ts';
import type { Proof } from '../../history/format/fault-events.ts';
import { firstInstant } from '../../history/instant.ts';
import type { ServiceWith } from '../../model/cluster/parts.ts';
import { THAW } from '../../model/cluster/processes.ts';
import type { PulseWatch, Service } from '../../model/cluster/service.ts';
import {
  type ActiveFault,
  type FaultContext,
  type FaultSpec,
  fault,
} from '../../model/scenario/fault.ts';
import { awaitProof, nameOf, proofOfStart, statesOf, unlessExited } from '../proofs.ts';
import { noSuchProgram, programIn } from './programs.ts';

const settings = z.strictObject({
  program: z
    .string()
    .min(1)
    .exactOptional()
    .describe(
      'Freezes only this program, by the name that `ps -e` shows: patroni. Default: all processes.',
    ),
});

/** Freezes every service of the target, or one program in them, for `lasts` ms. */
export const pause = recipe({
  word: 'pause',
  options: z.strictObject({ lasts: duration.describe('How long it lasts.'), ...settings.shape }),
  make: ({ lasts, program }): FaultSpec => ({
    kind: 'pause',
    settings: program === undefined ? {} : { program },
    lastsMs: lasts,
  }),
});

/** A 10 ms heartbeat counts as stopped after this long without a beat. */
const SILENT_MS = 200;
const BEATS_WITHIN_MS = 30_000;

/**
 * Simulates a hanging process: connections stay open, but nothing responds. A pause shorter than
 * the failure detector's timeout is a different test from a longer one. It is verified by a
 * heartbeat inside the container.
 */
export const pauseFault = fault({
  kind: 'pause',
  builder: pause,
  affects: 'services',
  needs: ['freezer'],
  settings,
  inject: async (context, { program }) => {
    if (program !== undefined) return pauseProgram(context, program);
    const { clock, services, followsEvent } = context;
    const before = await statesOf(services);
    const pulses = await allAfterSettled(
      services.map(async (service) => ({
        service,
        pulse: await service.freezer.watchPulse({ isUrgent: followsEvent }),
      })),
    );
    await allAfterSettled(services.map((service) => service.freezer.pause()));
    const pausedAt = clock.now();
    await clock.sleep(SILENT_MS);
    const lasts = pulses.map(({ pulse }) => pulse.last());
    return {
      ...firstInstant(lasts),
      prove: () =>
        allAfterSettled(
          pulses.map(({ service, pulse }) => proofOfFreeze(service, pulse, pausedAt, context)),
        ),
      proveHealed: async () => {
        const proofs = await allAfterSettled(
          pulses.map(({ service, pulse }) =>
            unlessExited(service, async () => {
              const was = before.get(service);
              // A frozen machine that was fenced restarts instead of resuming.
              const now = await service.state();
              return was === undefined || (now.pid === was.pid && now.startedAt === was.startedAt)
                ? proofOfThaw(service, pulse, clock)
                : proofOfStart(service, was);
            }),
          ),
        );
        for (const { pulse } of pulses) await pulse[Symbol.asyncDispose]();
        return proofs;
      },
    };
  },
  heal: async ({ services }, { program }) => {
    await allAfterSettled(
      services.map((service) =>
        program === undefined ? service.freezer.resume() : resumeProgram(service, program),
      ),
    );
  },
});

async function proofOfFreeze(
  service: Service,
  pulse: PulseWatch,
  pausedAt: number,
  { clock, followsEvent }: FaultContext,
): Promise<Proof> {
  const { at, uncertaintyMs } = pulse.last();
  const { port } = service;
  const reach = port === undefined ? undefined : await service.reach();
  const silentMs = clock.now() - at;
  const isFrozen = at <= pausedAt + uncertaintyMs && silentMs >= SILENT_MS;
  const statement = `the processes of ${nameOf(service)} are frozen`;
  const observed = `last heartbeat ${Math.round(silentMs)} ms ago`;
  // A service that is starting has no open connections yet.
  if (reach === undefined || (followsEvent && reach === 'refuses'))
    return { statement, observedFrom: heartbeatSource(pulse), observed, holds: isFrozen };
  return {
    statement: `${statement}, its connections are open`,
    observedFrom: `${heartbeatSource(pulse)}, and the client network`,
    observed: `${observed}, port ${port} ${reach}`,
    holds: isFrozen && reach === 'accepts',
    ...(isFrozen && reach === 'refuses' && { alreadyDown: true }),
  };
}

const heartbeatSource = ({ reportedBy = 'a process in its container' }: PulseWatch): string =>
  reportedBy;

function proofOfThaw(service: Service, pulse: PulseWatch, clock: Clock): Promise<Proof> {
  const since = clock.now();
  return awaitProof({
    statement: `the processes of ${nameOf(service)} run again`,
    observedFrom: heartbeatSource(pulse),
    clock,
    withinMs: BEATS_WITHIN_MS,
    poll: async () => {
      const { at } = pulse.last();
      if (at > since) return { done: { observed: 'the heartbeat is back', holds: true } };
      return { state: `last heartbeat ${Math.round(clock.now() - at)} ms ago` };
    },
  });
}

/** Sends SIGSTOP to one program of the services. Their other programs keep running. */
async function pauseProgram(
  { clock, machines, services }: FaultContext<'freezer'>,
  program: string,
): Promise<ActiveFault> {
  const found = await allAfterSettled(
    services.map(async (service) => ({ service, pids: await pidsOf(service, program) })),
  );
  const victims = found.filter(({ pids }) => pids.length > 0);
  const orderedAt = clock.now();
  await allAfterSettled(victims.map(({ service, pids }) => freeze(service, pids)));
  const uncertaintyMs = (clock.now() - orderedAt) / 2;
  // A server may have forked meanwhile.
  await allAfterSettled(
    victims.map(async ({ service, pids }) =>
      freeze(
        service,
        (await pidsOf(service, program)).filter((pid) => !pids.includes(pid)),
      ),
    ),
  );
  const lacking = machines.filter(
    ({ name }) => !victims.some(({ service }) => service.machine === name),
  );
  return {
    at: orderedAt + uncertaintyMs,
    uncertaintyMs,
    orderedAt,
    prove: () =>
      allAfterSettled([
        ...victims.map(({ service }) => proofOfState('stopped', { service, program, clock })),
        ...lacking.map(async ({ name }) => ({
          statement: `${program} ran on ${name}`,
          observedFrom: 'its process table',
          ...(await noSuchProgram(services.filter(({ machine }) => machine === name))),
        })),
      ]),
    proveHealed: () =>
      allAfterSettled(
        victims.map(({ service }) =>
          unlessExited(service, () =>
            proofOfState('no longer stopped', { service, program, clock }),
          ),
        ),
      ),
  };
}

async function resumeProgram(service: Service, program: string): Promise<void> {
  await runWith(service, [THAW, 'thaw'], await pidsOf(service, program));
}

async function freeze(service: ServiceWith<'freezer'>, pids: readonly number[]): Promise<void> {
  if (pids.includes(1)) await service.freezer.stopInit?.();
  await runWith(service, ['kill -STOP "$@"', 'freeze'], pids);
}

const pidsOf = async (service: Service, program: string): Promise<readonly number[]> =>
  (await programIn(service, program))?.pids ?? [];

const runWith = async (
  service: Service,
  script: readonly string[],
  pids: readonly number[],
): Promise<string> =>
  pids.length === 0
    ? ''
    : (await service.exec(['sh', '-c', ...script, ...pids.map(String)])).output;

const STATES = 'for pid; do cat /proc/$pid/stat; done 2> /dev/null';

/** A process that waits for its disk gets a signal only afterwards. */
const CHANGES_WITHIN_MS = 5_000;

function proofOfState(
  wanted: 'stopped' | 'no longer stopped',
  {
    service,
    program,
    clock,
  }: { readonly service: Service; readonly program: string; readonly clock: Clock },
): Promise<Proof> {
  return awaitProof({
    statement: `the processes of ${program} in ${service.machine}/${service.name} are ${wanted}`,
    observedFrom: 'its process table',
    clock,
    withinMs: CHANGES_WITHIN_MS,
    poll: async () => {
      const output = await runWith(service, [STATES, 'states'], await pidsOf(service, program));
      const states = [...output.matchAll(/^\d+ \(.*\) (\S) /gm)].map(([, state]) => state);
      const stopped = states.filter((state) => state === 'T').length;
      const observed = `${stopped} of ${states.length} are stopped`;
      const holds = wanted === 'stopped' ? stopped > 0 && stopped === states.length : stopped === 0;
      return holds ? { done: { observed, holds } } : { state: observed };
    },
  });
}
