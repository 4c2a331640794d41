import { mayBeRandom, type Tally, tallyOf } from '../significance.ts';
import type { GateTrial } from '../trial.ts';
import { isDataLoss, type Problem } from './facts.ts';

/** A problem of a rehearsal, and what the controls say about its cause. */
export interface Blamed {
  readonly problem: Problem;
  readonly tally: Tally<GateTrial>;
  readonly cause: 'change' | 'baseline' | 'open';
}

/** @param runs the rehearsals and the controls that had the same steps */
export function blame(runs: readonly GateTrial[]): readonly Blamed[] {
  const found = runs.flatMap((run) => (run.arm === 'candidate' ? problemsOf(run) : []));
  const firsts = [...Map.groupBy(found, keyOf).values()].flatMap((same) => same.slice(0, 1));
  return firsts.map((problem) => {
    const tally = tallyOf(runs, (run) => shows(run, problem));
    const { baseline, candidate } = tally;
    if (baseline.events > 0) return { problem, tally, cause: 'baseline' };
    const isOnlyLarger = runs.some((run) => run.arm === 'baseline' && sameIn(run, problem));
    const isCertain =
      problem.isCertain && !isOnlyLarger && baseline.n > 0 && candidate.events === candidate.n;
    return { problem, tally, cause: isCertain || !mayBeRandom(tally) ? 'change' : 'open' };
  });
}

const problemsOf = ({ rehearsal }: GateTrial): readonly Problem[] => rehearsal?.problems ?? [];

const keyOf = ({ kind, of, group = of, at }: Problem): string => `${kind} ${group} ${at}`;

const sameIn = (run: GateTrial, problem: Problem): Problem | undefined =>
  problemsOf(run).find((one) => keyOf(one) === keyOf(problem));

/** As for samples, ten times the loss or three times the outage has another cause. */
const FAR_MORE = { loss: 10, outage: 3 };

/** Undefined if the run could not have shown it. */
function shows(run: GateTrial, problem: Problem): boolean | undefined {
  const { rehearsal } = run;
  const same = sameIn(run, problem);
  const factor = FAR_MORE[isDataLoss(problem) ? 'loss' : 'outage'];
  if (same !== undefined) return factor * (same.amount ?? 0) >= (problem.amount ?? 0);
  if (rehearsal === undefined || rehearsal.reached < problem.at) return undefined;
  return isDataLoss(problem) && problem.of in rehearsal.unread ? undefined : false;
}
