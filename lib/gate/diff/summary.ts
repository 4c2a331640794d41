import { describeDifference } from '../../configuration/changes/difference.ts';
import { distinct } from '../../core/lists.ts';
import { shortList } from '../../core/text/wording.ts';
import type { Difference, DifferenceStatus } from '../../core/user-files/difference.ts';

const ORDER: readonly DifferenceStatus[] = [
  'not judged',
  'accepted',
  'exercised',
  'shared',
  'harmless',
  'same meaning',
];

/** Each difference once. Those that need attention come first. */
export const inOrder = (all: readonly Difference[]): readonly Difference[] =>
  distinct(all, JSON.stringify).toSorted(
    (one, other) => ORDER.indexOf(one.status) - ORDER.indexOf(other.status),
  );

/** The differences that prevent a pass. */
export const notJudged = (differences: readonly Difference[]): readonly Difference[] =>
  differences.filter(({ status }) => status === 'not judged');

/** Why these differences prevent a pass; undefined if they do not. */
export function describeNotJudged(differences: readonly Difference[]): string | undefined {
  const [first, ...more] = notJudged(differences);
  if (first === undefined) return undefined;
  return more.length === 0
    ? `a difference is not judged: ${describeDifference(first)}`
    : `${more.length + 1} differences are not judged; the first is ${describeDifference(first)}`;
}

/** A suffix for the verdict that lists what the user accepted; empty if nothing was accepted. */
export function describeAccepted(differences: readonly Difference[]): string {
  const names = differences
    .filter(({ status }) => status === 'accepted')
    .map(({ file, setting }) => (setting === undefined ? file : `${setting} in ${file}`));
  return names.length === 0
    ? ''
    : `; accepted without a run: ${shortList([...new Set(names)], 20)}`;
}

/** The next step for a change that our own clusters cannot run. */
export const RUN_IT_AS_IT_IS =
  'To run the change as it is, gate your own project: blackstart init (docs/reference/init.md).';

export const REVIEW_AND_ACCEPT = 'Review what is not judged, and add --accept.';

/** The next step for a difference that no run of a deployment can show. */
export const NEXT_NOT_JUDGED = `${REVIEW_AND_ACCEPT} docs/reference/gate-differences.md says what a run leaves out.`;
