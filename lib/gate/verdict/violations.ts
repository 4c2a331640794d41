import type { Arm } from '../diff/arms.ts';
import { assertionIn, isSame, keyOf, subjectPrefix } from './assertions.ts';
import { ofArm } from './groups.ts';
import type { AssertionResult, Outcome } from './outcome.ts';

/** An assertion that fails under one arm. */
export interface Violation {
  readonly claim: AssertionResult;
  /** The message of its first failure. */
  readonly words: string;
  readonly count: number;
}

/**
 * How often the baseline must exceed a time limit to be reported. A single case may be a split vote
 * among sentinels.
 */
const TIMES = 2;

/** The safety assertions that the baseline fails once, and the time limits that it exceeds twice. */
export const violationsOfBaseline = (outcomes: readonly Outcome[]): readonly Violation[] =>
  failedUnder('baseline', outcomes).filter(
    ({ claim, count }) => claim.measure.kind === 'safety' || count >= TIMES,
  );

/** Every assertion that failed under an arm, among the outcomes of one group. */
export function failedUnder(arm: Arm, outcomes: readonly Outcome[]): readonly Violation[] {
  const failures = ofArm(outcomes, arm).flatMap((outcome) =>
    outcome.claims.filter(({ verdict }) => verdict === 'fail').map((claim) => ({ claim, outcome })),
  );
  return [...Map.groupBy(failures, ({ claim }) => keyOf(claim)).values()].flatMap((all) =>
    all.slice(0, 1).map(({ claim, outcome }) => ({
      ...{ claim, count: all.length },
      words: wordsOf(outcome, claim),
    })),
  );
}

/**
 * Whether an assertion failed; undefined if the outcome could not show it. A passed run that has no
 * result for this subject counts as not failed.
 */
export function hasFailed(outcome: Outcome, claim: AssertionResult): boolean | undefined {
  const verdict = assertionIn(outcome, claim)?.verdict;
  if (verdict === undefined)
    return 'verdict' in outcome && outcome.verdict === 'pass' ? false : undefined;
  return verdict === 'unknown' ? undefined : verdict === 'fail';
}

function wordsOf({ findings }: Outcome, claim: AssertionResult): string {
  const note = findings.find((one) => isSame(one, claim))?.finding.note;
  return `${subjectPrefix(claim)}${claim.because}${note ? ` (${note})` : ''}`;
}
