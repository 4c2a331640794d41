import type { GatePlan } from '../plan/plan.ts';
import { ofArm } from './groups.ts';
import type { GateJudgement } from './judgement.ts';
import type { GateTrial } from './trial.ts';

/**
 * No candidate can lose more than a baseline that keeps nothing, so that rules out a pass. Old data that survives
 * says nothing about new writes.
 */
export function withTotalLosses(
  judgement: GateJudgement,
  plan: GatePlan,
  trials: readonly GateTrial[],
): GateJudgement {
  if (judgement.kind !== 'pass') return judgement;
  const [because] = plan.scenarios.flatMap((scenario) => {
    const runs = trials.filter((one) => one.scenario === scenario && one.samples.length > 0);
    const [before = [], after = []] = (['baseline', 'candidate'] as const).map((arm) =>
      ofArm(runs, arm).flatMap(({ totalLosses = [] }) => totalLosses.map((one) => one.workload)),
    );
    return before
      .filter((workload) => after.includes(workload))
      .map(
        (workload) =>
          `${scenario}: the baseline keeps none of the earlier writes of ${workload}, so the comparison of lost writes could not have failed`,
      );
  });
  return because === undefined ? judgement : { ...judgement, kind: 'unknown', because, next: NEXT };
}

const NEXT =
  'Make the baseline keep its writes, for example with persistence. If it is a cache, remove the assertion on its lost writes.';
