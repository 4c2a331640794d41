import { holm } from '../../judge/statistics/holm.ts';
import { type MannWhitney, mannWhitney } from '../../judge/statistics/mann-whitney.ts';
import type { Trial } from '../../judge/statistics/sample.ts';
import { summarizeTrials, type TrialSummary } from '../../judge/statistics/summarize-trials.ts';
import { rules } from './rules.ts';

/** The recent values of a series, compared with the earlier values. */
export interface Windows {
  readonly recent: TrialSummary;
  readonly earlier: TrialSummary;
  readonly test: MannWhitney;
}

/** The two windows before they are summarized. Summaries are made on demand, as few are shown. */
interface Split {
  readonly recent: readonly Trial[];
  readonly earlier: readonly Trial[];
  readonly test: MannWhitney;
}

/** A significant shift of the recent values of a series. */
export interface Drift extends Windows {
  readonly direction: 'slower' | 'faster';
}

/** The result of testing several series together. */
export interface Drifts {
  /** One entry per series; undefined if no drift was detected. */
  readonly found: readonly (Drift | undefined)[];
  /** The number of statistical tests that were run. */
  readonly tests: number;
}

/**
 * Tests each series for drift. All series are tested together, so the probability of any false
 * positive is at most `rules.driftLevel`, whatever their distributions.
 *
 * @param series each series holds the trials of one fault plan, oldest first
 */
export function driftsOf(series: readonly (readonly Trial[])[]): Drifts {
  const comparisons = series.map(comparisonsOf);
  const all = comparisons.flat();
  const believed = holm(
    all.map(({ test }) => test.p),
    rules.driftLevel,
  );
  const sure = new Set(all.filter((_, index) => believed[index]));
  const found = comparisons.map((own) =>
    own
      .filter((one) => sure.has(one))
      .toSorted((one, other) => one.test.p - other.test.p)
      .flatMap((one) => driftOf(one) ?? [])
      .at(0),
  );
  return { found, tests: all.length };
}

/**
 * Splits a series into recent and earlier values in several ways. Unknown trials are ignored.
 * Returns no split if there are too few values, or if all values are equal. A test of equal values
 * can never be significant, and would only reduce the power of the other tests (Tarone, Biometrics
 * 46, 1990).
 */
function comparisonsOf(trials: readonly Trial[]): readonly Split[] {
  const values = trials.filter(({ kind }) => kind !== 'unknown').slice(-rules.comparedValues);
  if (new Set(values.map(score)).size === 1) return [];
  return rules.recentValues
    .filter((count) => values.length - count >= rules.earlierValues)
    .map((count) => {
      const [recent, earlier] = [values.slice(-count), values.slice(0, -count)];
      return { recent, earlier, test: mannWhitney(recent.map(score), earlier.map(score)) };
    });
}

/** A recovery that was not observed ranks worse than any observed recovery. */
function score(trial: Trial): number {
  return trial.kind === 'known' ? trial.value : Number.POSITIVE_INFINITY;
}

/** Undefined unless the medians are known to differ by more than the margin. */
function driftOf(split: Split): Drift | undefined {
  const recent = summarizeTrials(split.recent, rules.confidence);
  const earlier = summarizeTrials(split.earlier, rules.confidence);
  const windows = { recent, earlier, test: split.test };
  const [now, before] = [recent.median, earlier.median];
  if (now === undefined || before === undefined) return undefined;
  const blur = Math.max(recent.resolution, earlier.resolution);
  const margin = (median: number) => Math.max(blur, rules.driftShare * median);
  if (now.atLeast - before.atMost > margin(before.atMost)) {
    return { ...windows, direction: 'slower' };
  }
  return before.atLeast - now.atMost > margin(before.atLeast)
    ? { ...windows, direction: 'faster' }
    : undefined;
}
