import {
  type GatePlan,
  MIN_PAIRS,
  minSamplesOf,
  type PlannedFault,
  type PlannedScenario,
} from '../plan/plan.ts';
import type { PairRange, Share } from '../plan/share.ts';
import type { Need } from '../verdict/regressions.ts';
import type { GateTrial } from '../verdict/trial.ts';

/** One cluster for each arm, and the samples to take from them. */
export interface PairPlan {
  readonly scenario: PlannedScenario;
  /** From 0, within its scenario. */
  readonly pair: number;
  /** The faults that it may sample. */
  readonly quotas: readonly Quota[];
}

export interface Quota {
  readonly fault: PlannedFault;
  /** The number of this fault's first pair of samples on these clusters. */
  readonly firstPair: number;
  /** This many are taken without waiting for the other arm. */
  readonly fewest: number;
  readonly most: number;
}

/**
 * The next pair of runs; undefined if everything is decided, or `--trials` is used up. A suspected
 * regression comes first.
 */
export function nextPair(
  plan: GatePlan,
  trials: readonly GateTrial[],
  needs: readonly Need[],
  share?: Share,
): PairPlan | undefined {
  const open = plan.sampling.flatMap((scenario) => {
    const runs = trials.filter((trial) => trial.scenario === scenario.name);
    const own = needs.filter((need) => need.scenario === scenario.name);
    const pair = Math.max(-1, ...runs.map((run) => run.pair)) + 1;
    const range = share?.get(scenario.name) ?? { first: 0, pairs: plan.pairs };
    if (own.length === 0 || pair >= (scenario.repeats ? plan.pairs : range.pairs)) return [];
    const quotas = quotasOf({ scenario, runs, needs: own, ...range });
    const isWanted = ({ fault }: Quota): boolean =>
      own.some((need) => (need.fault ?? fault.index) === fault.index);
    if (scenario.repeats && !quotas.some(isWanted)) return [];
    return [{ scenario, pair, quotas, isUrgent: own.some((need) => need.isUrgent) }];
  });
  return open.find(({ isUrgent }) => isUrgent) ?? open.toSorted((a, b) => a.pair - b.pair)[0];
}

interface SoFar extends PairRange {
  readonly scenario: PlannedScenario;
  readonly runs: readonly GateTrial[];
  readonly needs: readonly Need[];
}

function quotasOf({ scenario, runs, needs, first, pairs }: SoFar): readonly Quota[] {
  const samples = runs.flatMap((run) => run.samples);
  const needsNewCluster = needs.some((need) => need.fault === undefined);
  const all = scenario.faults.map((fault) => {
    const own = samples.filter((sample) => sample.fault === fault.index);
    const left = pairs - own.filter(({ arm }) => arm === 'candidate').length;
    const firstPair = Math.max(first - 1, ...own.map(({ pair }) => pair)) + 1;
    const takes = needs.filter((need) => need.fault === fault.index).map((need) => need.takes);
    const exactly = (count: number) => ({ fault, firstPair, fewest: count, most: count });
    // A loss shows only in the final read. So a fault that may lose writes gets short-lived clusters of its own.
    const awaitsRead = takes.includes('final read') || (fault.risk === 'loss' && runs.length === 0);
    if (needsNewCluster) return exactly(1);
    if (takes.includes('new cluster')) return exactly(Math.min(1, left));
    if (awaitsRead) return { ...exactly(Math.min(MIN_PAIRS, left)), awaitsRead };
    const proven = own.filter(({ arm, isProven }) => arm === 'candidate' && isProven).length;
    const fewest = Math.max(0, minSamplesOf(fault) - proven);
    return { fault, firstPair, fewest: Math.min(fewest, left), most: left };
  });
  const possible = all.filter(({ most }) => most > 0);
  const toRead = possible.filter((quota) => 'awaitsRead' in quota);
  return toRead.length > 0 ? toRead : possible;
}
