import type { Arm } from '../arms.ts';
import type { Claim, GateTrial } from '../run/trial.ts';
import { aboutOf, claimIn, isSame, keyOf } from './assertions.ts';
import { mayBeChance, type Tally, tallyOf } from './may-be-chance.ts';

/** An assertion that fails under one arm. */
export interface Violation {
  readonly claim: Claim;
  /** In the words of its first run. */
  readonly words: string;
  readonly runs: readonly GateTrial[];
}

/** In how many runs the baseline must exceed a time limit to be named for it. One may be a split vote of sentinels. */
const TIMES = 2;

/**
 * The assertions of a scenario that count against an arm. For the candidate, those that fail more often than chance
 * explains. For the baseline, a safety assertion that fails once, and a time limit that is exceeded twice.
 */
export function violationsOf(
  arm: Arm,
  trials: readonly GateTrial[],
  scenario: string,
): readonly Violation[] {
  const own = trials.filter((trial) => trial.scenario === scenario);
  return failedUnder(arm, own).filter(({ claim, runs }) =>
    arm === 'candidate'
      ? !mayBeChance(failuresOf(claim, own))
      : claim.measure.kind === 'safety' || runs.length >= TIMES,
  );
}

/** Every assertion that failed in a run of an arm, among the runs of one scenario. */
export function failedUnder(arm: Arm, trials: readonly GateTrial[]): readonly Violation[] {
  const claims = new Map(trials.flatMap((trial) => trial.claims).map((one) => [keyOf(one), one]));
  return [...claims.values()].flatMap((claim) => {
    const runs = breaking(trials, arm, claim);
    const [first] = runs;
    return first === undefined ? [] : [{ claim, runs, words: wordsOf(first, claim) }];
  });
}

/** How often an assertion failed. A run that passed without having its subject counts as one in which it did not fail. */
export const failuresOf = (claim: Claim, trials: readonly GateTrial[]): Tally =>
  tallyOf(trials, (trial) => {
    const verdict = claimIn(trial, claim)?.verdict;
    if (verdict === undefined) return trial.verdict === 'pass' ? false : undefined;
    return verdict === 'unknown' ? undefined : verdict === 'fail';
  });

/** The runs of an arm that break it. */
export const breaking = (
  trials: readonly GateTrial[],
  arm: Arm,
  claim: Claim,
): readonly GateTrial[] =>
  trials.filter((trial) => trial.arm === arm && claimIn(trial, claim)?.verdict === 'fail');

function wordsOf(trial: GateTrial, claim: Claim): string {
  const found = trial.findings.find((one) => isSame(one, claim));
  const note = found === undefined || found.finding.note === '' ? '' : ` (${found.finding.note})`;
  return `${aboutOf(claim)}${claimIn(trial, claim)?.because ?? ''}${note}`;
}
