import { type QuantileInterval, quantileOfSample } from './quantile.ts';
import { orderStatistic, type Sample, type Span, sampleOf, type Trial } from './sample.ts';

/** The summary of a measure across independent trials, in the measure's unit. */
export interface TrialSummary extends Pick<Sample, 'censored' | 'reasons' | 'resolution'> {
  /** Known and censored trials. */
  readonly n: number;
  /** The number of unknown trials. They are not included in n. */
  readonly unknown: number;
  /** Undefined if n is 0. */
  readonly median: Span | undefined;
  /** The largest observed value. A later trial may exceed it. Undefined if n is 0. */
  readonly maximum: Span | undefined;
  /** The confidence interval of the median. Undefined if n is below 2. */
  readonly interval: QuantileInterval | undefined;
}

/**
 * Median, maximum and the median's distribution-free confidence interval.
 *
 * A censored trial is never dropped. It counts as Infinity for the upper end and as its recorded
 * value for the lower end, so neither end goes beyond the evidence. Unknown trials are counted
 * separately.
 *
 * @param confidence in (0, 1)
 */
export function summarizeTrials(trials: readonly Trial[], confidence = 0.95): TrialSummary {
  const sample = sampleOf(trials);
  const { n, censored, unknown, reasons, resolution } = sample;
  const { estimate: median, interval } = quantileOfSample(sample, 0.5, confidence);
  const maximum = n === 0 ? undefined : orderStatistic(sample, n);
  return { n, censored, unknown, reasons, resolution, median, maximum, interval };
}
