import { refusal } from '../verdict/early-verdict.ts';
import type { GateJudgement } from '../verdict/judgement.ts';
import type { GateTrial } from '../verdict/trial.ts';

/** Listed like a measure's name if the product rejects the candidate's files. */
export const DOES_NOT_START = 'does not start';

/**
 * The names of all measures that are evidence against a failed candidate; empty if it did not fail.
 * A gate stops at the first certain reason, but the same samples may show several.
 */
export function failedMeasures(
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
