import { type Difference, differenceWords } from '../../configuration/difference.ts';
import { shortList } from '../../core/short-list.ts';

/** Those that keep a gate from passing. */
export const notJudged = (differences: readonly Difference[]): readonly Difference[] =>
  differences.filter(({ status }) => status === 'not judged');

/** Why these differences allow no pass; undefined if they allow one. */
export function notJudgedWords(differences: readonly Difference[]): string | undefined {
  const [first, ...more] = notJudged(differences);
  if (first === undefined) return undefined;
  return more.length === 0
    ? `a difference is not judged: ${differenceWords(first)}`
    : `${more.length + 1} differences are not judged; the first is ${differenceWords(first)}`;
}

/** The end of a verdict that names what the user accepted; empty if there is nothing. */
export function acceptedWords(differences: readonly Difference[]): string {
  const names = differences
    .filter(({ status }) => status === 'accepted')
    .map(({ file, setting }) => (setting === undefined ? file : `${setting} in ${file}`));
  return names.length === 0
    ? ''
    : `; accepted without a run: ${shortList([...new Set(names)], 20)}`;
}
