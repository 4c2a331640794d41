import { type Counted, fisher } from '../../statistics/two-rates.ts';
import type { Arm } from '../arms.ts';
import type { GateTrial } from '../run/trial.ts';

/** In how many runs of each arm something went wrong. Runs that could not show it are not counted. */
export interface Tally extends Readonly<Record<Arm, Counted>> {
  /** The candidate's runs in which it went wrong. */
  readonly runs: readonly GateTrial[];
}

/**
 * Divided by the number of runs, this is the level of the test. The level falls because the gate tests after every run.
 * Four of four against none of four is the first result that reaches it: 1/70 against 0.12/8.
 */
const LEVEL = 0.12;

/**
 * Whether a baseline with the same problem could have been this lucky, by Fisher's exact test, one-sided.
 *
 * If both arms go wrong equally often, the answer is ever no in less than 0.9 % of gates of 10 pairs, and 1.3 % of gates of
 * 20. The worst case is a problem in half of all runs. For that case pairs need fewer runs than the baseline alone does:
 * after one bad run of the candidate, the same error would take over 40 good runs of the baseline.
 */
export const mayBeChance = ({ baseline, candidate }: Pick<Tally, Arm>): boolean =>
  fisher(baseline, candidate) > LEVEL / Math.max(1, baseline.n + candidate.n);

/** Whether it went wrong in a larger share of the candidate's runs, by chance or not. */
export const isMoreFrequent = ({ baseline, candidate }: Tally): boolean =>
  candidate.events / candidate.n > baseline.events / Math.max(1, baseline.n);

/** @param wentWrong undefined for a run that could not show it */
export function tallyOf(
  trials: readonly GateTrial[],
  wentWrong: (trial: GateTrial) => boolean | undefined,
): Tally {
  const of = (arm: Arm) => {
    const known = trials.filter((trial) => trial.arm === arm && wentWrong(trial) !== undefined);
    const runs = known.filter(wentWrong);
    return { runs, counted: { events: runs.length, n: known.length } };
  };
  const { runs, counted } = of('candidate');
  return { runs, candidate: counted, baseline: of('baseline').counted };
}
