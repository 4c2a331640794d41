import type { Assertion } from '../../history/format/assertion.ts';
import { OF_PARTS, type Waiver } from '../../history/format/waiver.ts';
import { awaitedWrite, type Injection } from './schedule.ts';
import type { SetupStep } from './step.ts';
import type { Topology } from './topology.ts';
import type { Workload } from './workload.ts';

/** How long the phases take. All in milliseconds. */
export interface Timing {
  /** How long all operations must succeed before the first fault. */
  readonly steadyMs: number;
  /**
   * The cluster must reach a steady state within this time, or the verdict is unknown. A cluster
   * that keeps improving gets three times as long.
   */
  readonly steadyWithinMs: number;
  /** The stability window W. A cluster has recovered once it stays healthy for this long. */
  readonly stabilityMs: number;
  /**
   * How long to wait for recovery after the last fault is healed. If it is not given, the wait also outlasts every
   * limit on a recovery time. A recovery that makes progress gets three times as long.
   */
  readonly recoverWithinMs: number;
  /**
   * The interval between status checks of a machine. It is the time resolution for roles,
   * redundancy and split brain.
   */
  readonly observeEveryMs: number;
  /** How long the load and the observers go on after the recovery, to see a slow crash loop. By default, not at all. */
  readonly watchMs?: number;
}

export const defaultTiming: Timing = {
  steadyMs: 3_000,
  steadyWithinMs: 30_000,
  stabilityMs: 3_000,
  recoverWithinMs: 60_000,
  observeEveryMs: 100,
};

/**
 * A test: a topology, workloads, faults and assertions. It has everything needed to repeat a run.
 */
export interface Scenario {
  readonly name: string;
  /** One sentence: what happens. */
  readonly title: string;
  readonly topology: Topology;
  readonly workloads: readonly Workload[];
  /** Steps that run in turn before the load starts. */
  readonly setup?: readonly SetupStep[];
  readonly schedule: readonly Injection[];
  readonly expect: readonly Assertion[];
  /** The violated obligations and assertions that you accept, each with a reason. */
  readonly waivers?: readonly Waiver[];
  /**
   * What need not be as healthy at the end as before the first fault. Each is a name from the verdict, such
   * as `db/redundancy` or `web1/exporter`, or one of its two parts.
   */
  readonly mayStayUnhealthy?: readonly string[];
  readonly timing?: Partial<Timing>;
  /**
   * The scenario file that it was read from, unless it is from a suite. The replay command names
   * this file.
   */
  readonly file?: string;
}

/**
 * The timing of a scenario, with its defaults. A recording that ended before a limit on recovery was reached
 * could not fail a cluster that stays down.
 */
export function timingOf({ timing, expect }: Pick<Scenario, 'timing' | 'expect'>): Timing {
  const { stabilityMs = defaultTiming.stabilityMs } = timing ?? {};
  const pastLimits = expect
    .filter(
      ({ measure }) =>
        measure.startsWith('rto.') || ['longest-outage', 'downtime'].includes(measure),
    )
    .map(({ atMost }) => atMost + 2 * stabilityMs)
    .filter(Number.isFinite);
  const recoverWithinMs = Math.max(defaultTiming.recoverWithinMs, ...pastLimits);
  return { ...defaultTiming, recoverWithinMs, ...timing };
}

/** The services and checks that need not be healthy at the end: those of `mayStayUnhealthy`, and those that waivers name. */
export const exceptionsOf = ({
  mayStayUnhealthy = [],
  waivers = [],
}: Pick<Scenario, 'mayStayUnhealthy' | 'waivers'>): string[] => [
  ...mayStayUnhealthy,
  ...waivers.flatMap(({ measure, on }) => (OF_PARTS.includes(measure) ? (on ?? []) : [])),
];

/** A scheduled fault with its original position in the scenario, from 0. */
export interface KeptFault {
  readonly was: number;
  readonly injection: Injection;
}

/** All faults of a scenario, with their positions. */
export const faultsOf = ({ schedule }: Pick<Scenario, 'schedule'>): readonly KeptFault[] =>
  schedule.map((injection, was) => ({ was, injection }));

/**
 * A copy of the scenario with only these faults. Assertions about a removed fault are removed too.
 */
export function withSchedule(scenario: Scenario, kept: readonly KeptFault[]): Scenario {
  const positions = new Map(kept.map(({ was }, position) => [was, position]));
  return {
    ...scenario,
    schedule: kept.map(({ was, injection }) => {
      const write = awaitedWrite(scenario.schedule, was);
      return write === undefined || positions.has(write) ? injection : withoutWrite(injection);
    }),
    expect: scenario.expect.flatMap((assertion) => {
      if (assertion.blow === undefined) return [assertion];
      const position = positions.get(assertion.blow);
      return position === undefined ? [] : [{ ...assertion, blow: position }];
    }),
  };
}

/**
 * Removes `until: written` from a fault whose write step is gone. Its duration was only an upper
 * limit, so it is cut to a second.
 */
const withoutWrite = ({ until: _, fault, ...rest }: Injection): Injection => ({
  ...rest,
  fault: { ...fault, lastsMs: Math.min(fault.lastsMs, 1_000) },
});
