import type { Expectation } from './history.ts';
import type { Blow } from './schedule.ts';
import type { Topology } from './topology.ts';
import type { Workload } from './workload.ts';

/** How long the phases take. All in milliseconds. */
export interface Timing {
  /** Good answers wanted in a row before the first blow. */
  readonly steadyMs: number;
  /**
   * The cluster must be steady within this, or the verdict is unknown. One that gets better all the time
   * has three times as long.
   */
  readonly steadyWithinMs: number;
  /** Stability window W: recovered is what stays good for this long. */
  readonly stabilityMs: number;
  /**
   * How long to wait for recovery after the last fault is healed. If it is not given, the wait also outlasts every
   * limit on a recovery time.
   */
  readonly recoverWithinMs: number;
  /** From one look at a machine to the next: what roles, redundancy and two primaries are known to. */
  readonly observeEveryMs: number;
}

export const defaultTiming: Timing = {
  steadyMs: 3_000,
  steadyWithinMs: 30_000,
  stabilityMs: 3_000,
  recoverWithinMs: 60_000,
  observeEveryMs: 100,
};

/** Everything needed to do it again. */
export interface Scenario {
  readonly name: string;
  /** One sentence: what happens. */
  readonly title: string;
  readonly topology: Topology;
  readonly workloads: readonly Workload[];
  readonly schedule: readonly Blow[];
  readonly expect: readonly Expectation[];
  readonly timing?: Partial<Timing>;
  /** The file that it was read from, if it is not a suite's: what does it again names it. */
  readonly file?: string;
}

/**
 * The timing of a scenario, with its defaults. A recording that ended before a limit on recovery was reached
 * could not fail a cluster that stays down.
 */
export function timingOf({ timing, expect }: Pick<Scenario, 'timing' | 'expect'>): Timing {
  const { stabilityMs = defaultTiming.stabilityMs } = timing ?? {};
  const pastLimits = expect
    .filter(({ measure }) => measure.startsWith('rto.') || measure === 'longest-outage')
    .map(({ atMost }) => atMost + 2 * stabilityMs)
    .filter(Number.isFinite);
  const recoverWithinMs = Math.max(defaultTiming.recoverWithinMs, ...pastLimits);
  return { ...defaultTiming, recoverWithinMs, ...timing };
}
