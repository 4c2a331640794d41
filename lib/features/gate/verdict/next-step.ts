import { formatMargin, type Margin, withMargin } from '../plan/margin.ts';
import { DEFAULT_PAIRS, MIN_PAIRS } from '../plan/plan.ts';
import type { PredictedTime } from '../plan/predicted-times.ts';
import { isLonger } from '../plan/sampling.ts';
import { blocksPass, type Comparison } from './comparison.ts';
import { median } from './difference.ts';
import { type GateRuns, judgeGate } from './judge.ts';
import type { GateJudgement } from './judgement.ts';

interface Ended extends GateRuns {
  readonly predictions: readonly PredictedTime[];
  readonly endedBy: 'sure' | 'pairs' | 'budget';
}

/** The gate never suggests more pairs than this. */
const MAX_SUGGESTED_PAIRS = 60;

/** Adds the next step for a gate that ran out of samples or time. The verdict does not change. */
export function withNextStep(judgement: GateJudgement, ended: Ended): GateJudgement {
  if (judgement.next !== '') return judgement;
  const { plan, endedBy } = ended;
  const open = judgement.comparisons.filter(blocksPass);
  const needed = Math.max(0, ...open.map((one) => enoughPairs(one, plan.margin)));
  const enough = needed > plan.pairs && needed <= MAX_SUGGESTED_PAIRS ? needed : undefined;
  const more = Math.max(DEFAULT_PAIRS, 2 * plan.pairs);
  const advice = (): string => {
    if (endedBy === 'budget') return 'The time budget ran out. Increase --budget.';
    if (judgement.needs.length === 0)
      return 'Add an assertion that can fail, or choose another scenario.';
    if (judgement.regressions.length > 0) {
      return `Inspect the runs that show it. More samples may determine whether the change is the cause: --trials ${more}.`;
    }
    if (enough !== undefined) return `About ${enough} pairs would be enough: --trials ${enough}.`;
    if (needed <= MAX_SUGGESTED_PAIRS || plan.pairs < DEFAULT_PAIRS)
      return `Take more samples: --trials ${more}.`;
    return 'The difference is close to the margin, or the times vary too much, so more samples are unlikely to help. Use --margin to set how much slower is acceptable.';
  };
  return { ...judgement, enough, next: `${advice()}${noiseHint(ended)}` };
}

/** An estimate: an interval narrows with the square root of the number of pairs. */
function enoughPairs({ pairs, estimate, interval, spans }: Comparison, margin: Margin): number {
  if (estimate === undefined || interval === undefined) return Math.max(MIN_PAIRS, pairs + 1);
  const usual = median(spans.baseline.map(({ atLeast }) => atLeast));
  const allowed = withMargin(margin, usual) - usual;
  const ratio =
    estimate.atMost < allowed
      ? (interval.atMost - estimate.atMost) / (allowed - estimate.atMost)
      : (estimate.atLeast - interval.atLeast) / Math.max(0, estimate.atLeast - allowed);
  if (Number.isNaN(ratio)) return Number.POSITIVE_INFINITY;
  return Math.max(pairs + 2, Math.ceil(pairs * ratio ** 2));
}

/** Suggests a margin that allows for noise, if only the baseline's own variance prevents a pass. */
function noiseHint({ plan, predictions, trials }: Ended): string {
  const margin = { ...plan.margin, allowsNoise: true } as const;
  if (predictions.some(isLonger)) return '';
  if (judgeGate({ trials, plan: { ...plan, margin } }).kind !== 'pass') return '';
  return ` Alternatively, these samples pass with --margin ${formatMargin(margin)}, which adds the range of the baseline’s own samples to the margin.`;
}
