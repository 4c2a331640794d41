import { AMPLE_PAIRS, UNLIMITED_PAIRS } from '../plan/plan.ts';
import { blocksPass } from '../verdict/comparison.ts';
import type { GateRuns } from '../verdict/judge.ts';
import type { GateJudgement } from '../verdict/judgement.ts';
import type { Outcome } from '../verdict/outcome.ts';
import type { Need } from '../verdict/regressions.ts';

/**
 * The needs that more samples may meet. Without `--trials`, a fault that is never proven, or a
 * problem that never occurs again, would otherwise use up the whole budget.
 */
export function usefulNeeds(
  { needs, unshown, comparisons, regressions }: GateJudgement,
  { plan, trials, live = [] }: GateRuns,
): readonly Need[] {
  if (plan.pairs !== UNLIMITED_PAIRS) return needs;
  const lacking = [
    ...unshown,
    ...regressions.filter(({ outcomes }) => outcomes.length === 1),
    ...comparisons
      .filter((one) => blocksPass(one) && one.pairs === 0)
      .map(({ scenario, fault }) => ({ scenario, fault: fault?.index })),
  ];
  return needs.filter(({ scenario, fault }) => {
    if (!lacking.some((one) => one.scenario === scenario && one.fault === fault)) return true;
    const isOwn = (one: Outcome): boolean => one.scenario === scenario && one.arm === 'candidate';
    const runs = trials.filter(isOwn);
    const samples = [...runs.flatMap((run) => run.samples), ...live.filter(isOwn)];
    return Math.max(runs.length, samples.filter((one) => one.fault === fault).length) < AMPLE_PAIRS;
  });
}
