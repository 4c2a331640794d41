import type { Arm } from '../diff/arms.ts';
import { MIN_PAIRS, PAIRS_WITH_OUTLIER } from '../plan/plan.ts';
import type { Need } from '../verdict/regressions.ts';
import { usefulOfBaseline } from '../verdict/sequential-tests.ts';
import type { Quota } from './next-pair.ts';

/** The progress of one arm of a pair. */
export interface ArmState {
  readonly arm: Arm;
  /** `later`: it runs after the other arm has ended. */
  phase: 'later' | 'forming' | 'idle' | 'sampling' | 'over';
  /** The fault of each sample that it has completed. */
  readonly sampled: number[];
}

export interface Choice {
  readonly quotas: readonly Quota[];
  /** The needs of this scenario only. */
  readonly needs: readonly Need[];
  readonly own: ArmState;
  readonly other: ArmState;
}

export const countOf = ({ sampled }: ArmState, { fault }: Quota): number =>
  sampled.filter((index) => index === fault.index).length;

/**
 * The fault that an arm should sample now; undefined if there is none, or none until the other arm has caught up. A
 * suspected regression comes first, then a fault that the change puts at risk, then the one with the fewest samples.
 */
export function nextFault({ quotas, needs, own, other }: Choice): Quota | undefined {
  const needsOf = ({ fault }: Quota) =>
    needs.filter((need) => need.fault === fault.index && need.takes === 'sample');
  const isUrgent = (quota: Quota): boolean => needsOf(quota).some((need) => need.isUrgent);
  const awaited = quotas.find(
    (quota) =>
      needsOf(quota).some((need) => need.awaitsBaseline) &&
      countOf(own.arm === 'baseline' ? own : other, quota) < quota.most,
  );
  if (awaited !== undefined && own.arm === 'baseline') return awaited;
  if (awaited !== undefined && ['idle', 'sampling'].includes(other.phase)) return undefined;
  const allowed = (quota: Quota): number => {
    const theirs = countOf(other, quota);
    if (other.phase === 'later') return samplesWhenAlone(quota, quotas);
    if (other.phase === 'over') return theirs;
    // A slow candidate leaves the baseline time for more samples, which confirm a regression
    // sooner.
    const runsAhead = own.arm === 'baseline' && other.phase === 'sampling' && isUrgent(quota);
    return runsAhead ? usefulOfBaseline(theirs + 1) : Math.max(quota.fewest, theirs + 1);
  };
  const rank = (quota: Quota): number => {
    if (isUrgent(quota)) return -2;
    return quota.fault.risk === undefined ? countOf(own, quota) : -1;
  };
  return quotas
    .filter((quota) => quota.fewest === quota.most || needsOf(quota).length > 0)
    .filter((quota) => countOf(own, quota) < Math.min(quota.most, allowed(quota)))
    .toSorted((one, another) => rank(one) - rank(another))[0];
}

/** Usually enough to show that a time is worse. */
const BATCH = 7;

/**
 * How many samples the first arm takes if the arms run one after the other. Nothing can be decided
 * yet, and another cluster would cost more than a few spare samples. The first pair of clusters
 * samples only the fault at risk.
 */
function samplesWhenAlone(quota: Quota, all: readonly Quota[]): number {
  const atRisk = all.find(({ fault, firstPair }) => fault.risk === 'slower' && firstPair === 0);
  if (quota.fewest === quota.most) return quota.most;
  if (atRisk !== undefined) return quota === atRisk ? BATCH : 0;
  if (quota.fewest === 0) return PAIRS_WITH_OUTLIER;
  return quota.fewest + (quota.fault.isCompared ? PAIRS_WITH_OUTLIER - MIN_PAIRS : 0);
}
