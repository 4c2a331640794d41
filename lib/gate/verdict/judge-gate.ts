import { allRuns, type GateRuns } from './all-runs.ts';
import { fewRuns } from './few-runs.ts';
import type { GateJudgement } from './gate-judgement.ts';
import { withNeverBack } from './never-back.ts';
import { baselineLosses, regressionsIn } from './regressions.ts';

/**
 * Folds all runs into one verdict. A pure function of the runs, that may be asked after each of them.
 *
 * What a few runs prove comes first: a sure regression, then a baseline that does not run or is not steady (nothing can be
 * compared with it). Then what all show together. Every verdict says so if the baseline loses acknowledged writes.
 */
export function judgeGate(runs: GateRuns): GateJudgement {
  const judgement = verdictOf(runs);
  const losses = baselineLosses(runs.trials);
  if (losses === undefined) return judgement;
  return { ...judgement, because: `${judgement.because}. ${losses}` };
}

function verdictOf(runs: GateRuns): GateJudgement {
  const together = allRuns(runs);
  const few = fewRuns(runs.trials, runs.plan);
  if (few !== undefined) {
    return { ...together, ...few, isSure: true, open: [], enough: undefined };
  }
  if (together.kind === 'fail') return together;
  return withNeverBack(withSuspicion(together, runs), runs.trials);
}

/** Of ten pairs, six with the problem under the candidate alone are enough. */
const USUAL_PAIRS = 10;

/** A regression that may be chance neither fails the candidate nor lets it pass: its scenario is run again. */
function withSuspicion(judgement: GateJudgement, { plan, trials }: GateRuns): GateJudgement {
  const suspected = plan.scenarios.flatMap((scenario) => regressionsIn(trials, scenario));
  const [first] = suspected;
  if (first === undefined) return judgement;
  const { scenario, words, runs } = first;
  const pairs = plan.pairs < USUAL_PAIRS ? USUAL_PAIRS : 2 * plan.pairs;
  return {
    ...judgement,
    kind: 'unknown',
    isSure: false,
    enough: undefined,
    because: `${scenario}: ${words}. That may be chance, so it is not blamed on the change`,
    next: `Look at the runs that show it. More pairs may tell whether the change is the cause: --trials ${pairs}.`,
    evidence: runs.map((trial) => ({ trial, words })),
    open: [...new Set([...judgement.open, ...suspected.map((one) => one.scenario)])],
  };
}
