import type { FoundCaveat } from '../configuration/caveats.ts';
import type { Difference } from '../configuration/difference.ts';
import { UsageError } from '../core/errors.ts';
import { shortList } from '../core/short-list.ts';
import type { Arms, ArmsOptions } from './arms.ts';
import { describeBaseline } from './baseline.ts';
import { acceptedWords, notJudgedWords } from './differences/summary.ts';
import { newCaveats } from './new-caveats.ts';
import { type SyntaxCheck, syntaxLines } from './syntax/syntax-check.ts';

/**
 * The result for a candidate that changes no run: a verdict from the files alone, or a usage error
 * if no file differs.
 */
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
  const hint = 'There is nothing to compare: each of these files is identical in the baseline.';
  return new UsageError(
    `--candidate: expected files that differ from the baseline, ${candidate.folder} is the same as ${describeBaseline(baseline)}`,
    {
      hint:
        kept.length === 0
          ? hint
          : `${hint} The baseline’s other files still apply (${shortList(kept)}). To remove one, give an empty file of that name, or give the complete folder without it.`,
    },
  );
}

/**
 * A `fail` verdict if one of these warnings means that a product does not work; otherwise
 * undefined.
 */
export function harmByFiles(
  caveats: readonly FoundCaveat[],
  differences: readonly Difference[],
): NothingToTell | undefined {
  const stops = caveats.filter((one) => one.stops);
  const words = `the files have a problem that no run would show:${linesOf(stops)}`;
  return stops.length === 0 ? undefined : new NothingToTell('fail', words, differences);
}

/**
 * The verdict if a product rejects the candidate's files. Neither a run nor `--accept` can change
 * it.
 */
export function refusedSyntax(
  syntax: readonly SyntaxCheck[],
  differences: readonly Difference[],
): NothingToTell | undefined {
  const lines = syntaxLines(syntax.filter(({ status }) => status === 'refused'));
  const words = ['a product rejects the candidate’s files:', ...lines].join('\n  ');
  return lines.length === 0 ? undefined : new NothingToTell('fail', words, differences);
}

const linesOf = (caveats: readonly FoundCaveat[]): string =>
  caveats.map(({ where, words }) => `\n  ${where}: ${words}`).join('');

/**
 * The verdict of a gate that ends without a run. The message is one sentence, followed by one line
 * for each finding.
 */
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
