import { FEWEST_SAMPLES } from '../plan/plan.ts';
import type { GateTrial } from '../run/trial.ts';
import type { GateJudgement } from './gate-judgement.ts';

/**
 * Where something stayed away in every run of the baseline, there is no time to compare with, however many follow: an open
 * verdict says that first, and such a scenario is run no more.
 */
export function withNeverBack(
  judgement: GateJudgement,
  trials: readonly GateTrial[],
): GateJudgement {
  const baselines = Map.groupBy(
    trials.filter(({ arm }) => arm === 'baseline'),
    ({ scenario }) => scenario,
  );
  const hopeless = new Map([...baselines].filter(([, runs]) => isNeverBack(runs)));
  const [runs = []] = hopeless.values();
  const [first] = runs;
  if (first === undefined || judgement.isSure || judgement.kind !== 'unknown') return judgement;
  const isSlow = runs.some(({ onSlowHost }) => onSlowHost);
  return {
    ...judgement,
    because: `the baseline itself does not come back in ${runs.length} of ${runs.length} runs of ${first.scenario} (${first.stayedAway})${isSlow ? '; this host was slow in some of them' : ''}`,
    next: isSlow ? NEXT_SLOW : NEXT,
    evidence: runs.map((trial) => ({ trial, words: trial.stayedAway ?? '' })),
    needs: judgement.needs.filter(({ scenario }) => !hopeless.has(scenario)),
  };
}

const NEXT =
  'That is so today, and nothing can be compared with it: correct it in both folders, or choose other scenarios.';
const NEXT_SLOW =
  'Look at those runs: the cause may be this host (`npx blackstart doctor`), or lie in the files of both folders.';

const isNeverBack = (runs: readonly GateTrial[]): boolean =>
  runs.length >= FEWEST_SAMPLES && runs.every(({ stayedAway }) => stayedAway !== undefined);
