import { createHistogram } from 'node:perf_hooks';

/** A summary of latencies, in ms. */
export interface LatencySummary {
  /** The number of recorded values, including those out of range and excluding NaN. */
  readonly count: number;
  /** Undefined if the count is 0. */
  readonly latencies: LatencyQuantiles | undefined;
}

/** Nearest-rank percentiles to three significant digits, and the exact maximum, in ms. */
export interface LatencyQuantiles {
  readonly p50Ms: number;
  readonly p95Ms: number;
  readonly p99Ms: number;
  readonly maxMs: number;
}

const LOWEST_MS = 0.001;
const HIGHEST_MS = 600_000;
const NS_PER_MS = 1_000_000;

/**
 * Summarizes any number of latencies in ms, in about 0.25 MB. They are clamped to the range from 1 µs
 * to 10 minutes, so a result of 10 minutes means 10 minutes or more.
 *
 * It uses Node's built-in HdrHistogram (Gil Tene, hdrhistogram.org). Values are stored in
 * nanoseconds, so that three significant digits hold down to 1 µs.
 */
export function summarizeLatency(latenciesMs: Iterable<number>): LatencySummary {
  const histogram = createHistogram({ lowest: 1, highest: HIGHEST_MS * NS_PER_MS, figures: 3 });
  let maxMs = 0;
  for (const latencyMs of latenciesMs) {
    if (Number.isNaN(latencyMs)) continue;
    const clampedMs = Math.min(HIGHEST_MS, Math.max(LOWEST_MS, latencyMs));
    maxMs = Math.max(maxMs, clampedMs);
    histogram.record(Math.round(clampedMs * NS_PER_MS));
  }
  const { count } = histogram;
  if (count === 0) return { count, latencies: undefined };
  // HdrHistogram rounds to the nearest rank, so for p95 of 31 values it would return the 29th and
  // not the 30th. It is therefore asked for exactly 30/31. It returns the upper end of a bucket, so
  // the result is capped at the largest recorded value.
  const at = (percent: number): number => {
    const rank = Math.ceil((percent * count) / 100);
    return Math.min(maxMs, histogram.percentile((100 * rank) / count) / NS_PER_MS);
  };
  return { count, latencies: { p50Ms: at(50), p95Ms: at(95), p99Ms: at(99), maxMs } };
}
