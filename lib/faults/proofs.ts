import { allEnded } from '../core/all-ended.ts';
import type { Clock } from '../core/clock.ts';
import { HarnessError, messageOf } from '../core/errors.ts';
import { eventually, type Look } from '../core/eventually.ts';
import type { Proof } from '../core/history.ts';
import { howEnded } from '../core/running.ts';
import type { Service, ServiceState } from '../core/service.ts';

/** A service as a proof names it. */
export const nameOf = ({ machine, name }: Service): string => `${machine}/${name}`;

/** What was seen, and whether it is what was claimed. */
export interface Sight {
  readonly observed: string;
  readonly holds: boolean;
}

/** Of a proof that needs two things: that the harm is seen, and that nothing else was too slow to tell. */
export function seenInTime(found: {
  readonly isSeen: boolean;
  readonly isInTime: boolean;
}): Pick<Proof, 'holds' | 'tooSlow'> {
  if (!found.isSeen) return { holds: false };
  return found.isInTime ? { holds: true } : { holds: false, tooSlow: true };
}

export interface AwaitedProof {
  readonly claim: string;
  readonly vantage: string;
  readonly clock: Clock;
  readonly withinMs: number;
  /** `done` ends the wait, whatever it saw. */
  readonly look: () => Promise<Look<Sight>>;
}

/** A proof of something that takes its time. What is not seen in time does not hold. */
export async function awaitProof(awaited: AwaitedProof): Promise<Proof> {
  const { claim, vantage, clock, withinMs, look } = awaited;
  return eventually(claim, look, { clock, withinMs, everyMs: 100 }).then(
    (seen) => ({ claim, vantage, ...seen }),
    (error: unknown) => {
      if (!(error instanceof HarnessError) || error.code !== 'TIMEOUT') throw error;
      return { claim, vantage, observed: messageOf(error), holds: false };
    },
  );
}

/** What Docker says of services before a fault. */
export async function statesOf(
  services: readonly Service[],
): Promise<ReadonlyMap<Service, ServiceState>> {
  return new Map(await allEnded(services.map(async (one) => [one, await one.state()] as const)));
}

/** That a service was started since it was as `before`. It holds also if the new process has exited at once. */
export async function proofOfStart(service: Service, before: ServiceState): Promise<Proof> {
  const { running, pid, exitCode, startedAt } = await service.state();
  return {
    claim: `${nameOf(service)} was started as another process than ${before.pid}`,
    vantage: 'engine',
    observed: running ? `pid ${pid}` : `it ${await howEnded(service, exitCode)}`,
    holds: (running && pid !== before.pid) || startedAt !== before.startedAt,
  };
}

/** That each service which ran before a fault was started again. */
export const proofsOfStart = (
  before: ReadonlyMap<Service, ServiceState>,
): Promise<readonly Proof[]> =>
  allEnded(
    [...before]
      .filter(([, { running }]) => running)
      .map(([service, state]) => proofOfStart(service, state)),
  );

/**
 * A proof of healing that needs a process of the service. If the service has exited, no process is left that the
 * fault could affect, and the exit is the product's result.
 */
export async function unlessExited(service: Service, prove: () => Promise<Proof>): Promise<Proof> {
  const [outcome] = await Promise.allSettled([prove()]);
  if (outcome.status === 'fulfilled' && outcome.value.holds) return outcome.value;
  const { running, exitCode, outOfMemory } = await service.state();
  if (running) {
    if (outcome.status === 'rejected') throw outcome.reason;
    return outcome.value;
  }
  return {
    claim: `the fault affects no process of ${nameOf(service)}`,
    vantage: 'engine',
    observed: `it ${await howEnded(service, exitCode)}${outOfMemory ? ', out of memory' : ''}`,
    // A limit that was not lifted may have ended it.
    holds: !outOfMemory,
  };
}

/** That there was something to harm: what did not run before has not been ended by a fault. */
export const proofsOfHavingRun = (before: ReadonlyMap<Service, ServiceState>): readonly Proof[] =>
  [...before].map(([service, { running, pid }]) => ({
    claim: `${nameOf(service)} ran before`,
    vantage: 'engine',
    observed: running ? `pid ${pid}` : 'it did not run',
    holds: running,
    ...(!running && { alreadyDown: true }),
  }));

/** Starts every service that is not running: the cure of whatever ended some. */
export async function startWhatIsDown(services: readonly Service[]): Promise<void> {
  for (const service of services) {
    if (!(await service.state()).running) await service.start();
  }
}
