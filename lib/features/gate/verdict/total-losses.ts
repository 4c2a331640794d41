import type { GatePlan } from '../plan/plan.ts';
import type { GateJudgement } from './judgement.ts';
import type { GateTrial } from './trial.ts';

/**
 * No candidate can lose more than a baseline that keeps nothing. That rules out a pass, unless the
 * candidate has stored and kept old data. A rehearsal does not show that, because the baseline stores its data.
 */
export function withTotalLosses(
  judgement: GateJudgement,
  plan: GatePlan,
  trials: readonly GateTrial[],
): GateJudgement {
  if (judgement.kind !== 'pass') return judgement;
  const all = plan.scenarios.flatMap((scenario) => {
    const runs = trials.filter((one) => one.scenario === scenario && one.samples.length > 0);
    const [before = [], after = []] = ['baseline', 'candidate'].map((arm) =>
      runs.flatMap((one) => (one.arm === arm ? (one.totalLosses ?? []) : [])),
    );
    return before
      .filter(({ workload }) => after.some((one) => one.workload === workload))
      .map(({ workload, system }) => ({
        words: `${scenario}: the baseline keeps none of the earlier writes of ${workload}, so the comparison of lost writes could not have failed`,
        isCovered: runs.some((one) => keepsOldData(one, system)),
      }));
  });
  const blind = all.find(({ isCovered }) => !isCovered);
  if (blind !== undefined)
    return { ...judgement, kind: 'unknown', because: blind.words, next: NEXT };
  const notes = new Set(all.map(({ words }) => `In ${words}; only old data was shown to survive`));
  return { ...judgement, because: [judgement.because, ...notes].join('. ') };
}

const NEXT =
  'Give the system old data with `preloadMiB`, which the baseline must keep. If it is a cache, remove the assertion on its lost writes.';

const keepsOldData = ({ arm, findings }: GateTrial, system: string): boolean =>
  arm === 'candidate' &&
  findings.some(
    ({ measure, subject, span }) =>
      measure.name === 'lost-old-data' && subject.system === system && span?.atMost === 0,
  );
