import type { GateTrial } from '../run/trial.ts';
import { refusal } from '../verdict/few-runs.ts';
import type { GateJudgement } from '../verdict/gate-judgement.ts';

/** Beside the names of measures: the product refuses the candidate's files. */
export const DOES_NOT_START = 'does not start';

/**
 * All that speaks against a candidate that failed, by the names of measures. A gate ends at the first sure reason, and
 * the same samples may show more than one. Nothing if it did not fail.
 */
export function measuresAgainst(
  judgement: Pick<GateJudgement, 'kind' | 'comparisons' | 'regressions' | 'rates'>,
  trials: readonly GateTrial[],
): readonly string[] {
  const { kind, comparisons, regressions, rates } = judgement;
  if (kind !== 'fail') return [];
  const isRefused = trials.some((one) => one.arm === 'candidate' && refusal(one, trials));
  const found = [
    ...(isRefused ? [DOES_NOT_START] : []),
    ...regressions.filter(({ isSure, isUrgent }) => isSure || isUrgent).map(({ about }) => about),
    ...comparisons
      .filter(({ verdict, leansWorse }) => verdict === 'worse' || leansWorse)
      .map(({ measure }) => measure.name),
    ...rates.flatMap(({ measure, verdict }) => (verdict === 'more often' ? [measure.name] : [])),
  ];
  return [...new Set(found)];
}
