import type { GatePlan } from '../plan/plan.ts';
import type { GateTrial } from './trial.ts';

/**
 * The changed settings for which the running products reported the same value under both
 * configurations, in every scenario. A `setup` step can override a file in that way. One sentence each.
 */
export function changesNotInEffect(
  { changed = [] }: Pick<GatePlan, 'changed'>,
  trials: readonly Pick<GateTrial, 'scenario' | 'arm' | 'notInEffect'>[],
): readonly string[] {
  const scenarios = [...Map.groupBy(trials, ({ scenario }) => scenario).values()];
  return changed.flatMap(({ where, before, after }) => {
    const values = scenarios.map((runs) => {
      const reportedBy = (arm: GateTrial['arm']): string | undefined =>
        runs
          .flatMap((run) => (run.arm === arm ? (run.notInEffect ?? []) : []))
          .find(({ setting }) => setting === where)?.effective;
      const [baseline, candidate] = [reportedBy('baseline'), reportedBy('candidate')];
      const isSame = (baseline ?? before)?.toLowerCase() === (candidate ?? after)?.toLowerCase();
      return isSame ? (candidate ?? baseline) : undefined;
    });
    const [value] = values;
    if (value === undefined || values.includes(undefined)) return [];
    return [`no run has tested the change of ${where}: it was ${value} under both configurations`];
  });
}
