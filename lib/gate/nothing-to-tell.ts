import type { FoundCaveat } from '../configuration/caveats.ts';
import type { Difference } from '../configuration/difference.ts';
import { UsageError } from '../core/errors.ts';
import { shortList } from '../core/short-list.ts';
import type { Arms, ArmsOptions } from './arms.ts';
import { describeBaseline } from './baseline.ts';
import { acceptedWords, notJudgedWords } from './differences/summary.ts';
import { newCaveats } from './new-caveats.ts';
import { type SyntaxCheck, syntaxLines } from './syntax/syntax-check.ts';

/** The answer for a candidate that changes no run: a verdict by the files alone, or wrong usage if no file differs. */
export function whyNothingRuns(
  arms: readonly Arms[],
  differences: readonly Difference[],
  { baseline, candidate }: ArmsOptions,
): NothingToTell | UsageError {
  const caveats = newCaveats(candidate, baseline.kind === 'folder' ? baseline.layer : undefined);
  const harm = harmByFiles(caveats, differences);
  if (harm !== undefined) return harm;
  const notJudged = notJudgedWords(differences);
  if (notJudged !== undefined) {
    return new NothingToTell('unknown', `${notJudged}${linesOf(caveats)}`, differences);
  }
  if (differences.length > 0) {
    const because = `no difference needs a run${acceptedWords(differences)}${linesOf(caveats)}`;
    return new NothingToTell('pass', because, differences);
  }
  const kept = [...new Set(arms.flatMap((one) => one.kept))];
  const hint = 'There is nothing to compare: the baseline has each of these files, word for word.';
  return new UsageError(
    `--candidate: expected files that differ from the baseline, ${candidate.folder} is the same as ${describeBaseline(baseline)}`,
    {
      hint:
        kept.length === 0
          ? hint
          : `${hint} The baseline’s others stay (${shortList(kept)}): to take one away, give an empty file of its name, or the whole folder without it.`,
    },
  );
}

/** The verdict on lines that no run has, where a product does not do its work with one of them. */
export function harmByFiles(
  caveats: readonly FoundCaveat[],
  differences: readonly Difference[],
): NothingToTell | undefined {
  const stops = caveats.filter((one) => one.stops);
  const words = `the files alone tell harm that no run would show:${linesOf(stops)}`;
  return stops.length === 0 ? undefined : new NothingToTell('fail', words, differences);
}

/** The verdict if a product refuses the candidate's files. No run and no `--accept` could change it. */
export function refusedSyntax(
  syntax: readonly SyntaxCheck[],
  differences: readonly Difference[],
): NothingToTell | undefined {
  const lines = syntaxLines(syntax.filter(({ status }) => status === 'refused'));
  const words = ['a product refuses the candidate’s files:', ...lines].join('\n  ');
  return lines.length === 0 ? undefined : new NothingToTell('fail', words, differences);
}

const linesOf = (caveats: readonly FoundCaveat[]): string =>
  caveats.map(({ where, words }) => `\n  ${where}: ${words}`).join('');

/** The verdict of a gate that ends without a run. The message is a sentence, and a line for each finding. */
export class NothingToTell extends Error {
  readonly verdict: 'pass' | 'fail' | 'unknown';
  readonly differences: readonly Difference[];

  constructor(
    verdict: 'pass' | 'fail' | 'unknown',
    message: string,
    differences: readonly Difference[],
  ) {
    super(message);
    this.verdict = verdict;
    this.differences = differences;
  }
}
