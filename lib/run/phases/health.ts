import type { Clock } from '../../core/async/clock.ts';
import { eventually, type PollResult } from '../../core/async/eventually.ts';
import { HarnessError } from '../../core/errors/errors.ts';
import type { Timing } from '../../core/model/scenario.ts';
import { formatMs } from '../../core/text/duration.ts';
import { shortLine } from '../../core/text/short-line.ts';
import type { LoadGenerator } from './load/generator.ts';
import type { Observer } from './observer.ts';

/**
 * A margin beyond the stability window, so that the measures later find a complete window in the
 * history.
 */
const MARGIN_MS = 1_000;

/** How long the cluster must be healthy to count as recovered, in ms. */
export const healthyForMs = ({ stabilityMs }: Pick<Timing, 'stabilityMs'>): number =>
  stabilityMs + MARGIN_MS;

/**
 * The time in ms within which a cluster that keeps improving must be steady. Other clusters get
 * only `steadyWithinMs`.
 */
export const steadyAtMostMs = ({ steadyWithinMs }: Pick<Timing, 'steadyWithinMs'>): number =>
  3 * steadyWithinMs;

/** The sources of information on the health of a cluster under load. */
export interface HealthSources {
  readonly clock: Clock;
  readonly generators: readonly LoadGenerator[];
  readonly observers: readonly Observer[];
  readonly signal?: AbortSignal | undefined;
}

/** Whether the cluster was healthy for the required time, and its last state if not. */
export interface Health {
  readonly steady: boolean;
  readonly detail: string;
}

export interface HealthWaitOptions {
  /** How long the cluster must be healthy. */
  readonly forMs: number;
  readonly withinMs: number;
  /**
   * The total wait for a cluster that keeps improving. Otherwise the wait ends after `withinMs`.
   */
  readonly atMostMs?: number;
}

/**
 * Waits until every client gets good responses and redundancy is full, both for an uninterrupted
 * time. A timeout is a finding about the cluster, not a failure of the harness.
 */
export async function awaitHealthy(
  { clock, generators, observers, signal }: HealthSources,
  { forMs, withinMs, atMostMs = withinMs }: HealthWaitOptions,
): Promise<Health> {
  const what = `healthy for ${formatMs(forMs)}`;
  const since = clock.now();
  let state = 'not polled yet';
  const improvement = watchImprovement({ clock, generators, observers }, forMs);
  const poll = async (): Promise<PollResult<true>> => {
    const lacking = [
      ...generators.filter((generator) => generator.goodForMs() < forMs).map(describeWorkload),
      ...observers.filter((observer) => observer.fullForMs() < forMs).map(describeRedundancy),
    ];
    if (lacking.length === 0) return { done: true };
    state = lacking.join('; ');
    const waitedMs = clock.now() - since;
    const isWorthIt = improvement.lastMsAgo() < withinMs / 3;
    if (isWorthIt || waitedMs < withinMs || waitedMs >= atMostMs) return { state };
    throw new HarnessError('TIMEOUT', `${what}: timed out`, { hint: '' });
  };
  try {
    await eventually(`the cluster is ${what}`, poll, { clock, withinMs: atMostMs, signal });
    return { steady: true, detail: `for ${forMs} ms` };
  } catch (error) {
    const waitedInVain = error instanceof HarnessError && error.code === 'TIMEOUT';
    if (signal?.aborted === true || !waitedInVain) throw error;
    const waited = `${Math.round((clock.now() - since) / 100) / 10} s`;
    const detail = `not ${what} within ${waited}; last state: ${state}`;
    return { steady: false, detail };
  }
}

function describeWorkload(generator: LoadGenerator): string {
  const errors = generator.lastErrors().map((one) => shortLine(one));
  const last = errors.length === 0 ? '' : ` (last error: ${errors.join('; and: ')})`;
  const goodMs = generator.goodForMs();
  // A shorter time may only be the gap between two errors.
  const state = goodMs < 100 ? 'is not healthy' : `has been healthy for only ${ms(goodMs)}`;
  return `${generator.workload} ${state}${last}`;
}

function describeRedundancy({ system, detail, fullForMs }: Observer): string {
  const [report, fullMs] = [detail(), fullForMs()];
  if (report === undefined) return `some machines of ${system} were not polled yet`;
  const state =
    fullMs === 0 ? 'lacks full redundancy' : `has had full redundancy for only ${ms(fullMs)}`;
  return `${system} ${state}: ${report}`;
}

const ms = (value: number): string => `${Math.round(value)} ms`;

/**
 * Tracks when a cluster last improved: when a workload, a system, or all of them together had been
 * healthy for longer than ever before.
 */
function watchImprovement(
  { clock, generators, observers }: HealthSources,
  forMs: number,
): { readonly lastMsAgo: () => number } {
  const best: number[] = [];
  let improvedAt = clock.now();
  return {
    lastMsAgo: () => {
      const each = [
        ...generators.map((generator) => generator.goodForMs()),
        ...observers.map((observer) => observer.fullForMs()),
      ].map((wellMs) => Math.min(wellMs, forMs));
      for (const [index, wellMs] of [...each, Math.min(...each)].entries()) {
        if (wellMs <= (best[index] ?? 0)) continue;
        best[index] = wellMs;
        improvedAt = clock.now();
      }
      return clock.now() - improvedAt;
    },
  };
}
