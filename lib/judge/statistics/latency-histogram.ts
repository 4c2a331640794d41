import { createHistogram, type RecordableHistogram } from 'node:perf_hooks';

/** A summary of latencies, in ms. */
export interface LatencySummary {
  /** The number of recorded values, including those out of range and excluding NaN. */
  readonly count: number;
  /** Values below 1 µs, including negative ones. They are recorded as 1 µs. */
  readonly belowRange: number;
  /**
   * Values above 10 minutes, including Infinity. They are recorded as 10 minutes, so a result of
   * 10 minutes means 10 minutes or more.
   */
  readonly aboveRange: number;
  /** NaN values. They are counted only here. */
  readonly notNumbers: number;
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

/** An empty histogram of latencies from 1 µs to 10 minutes, to three significant digits. */
export const latencyHistogram = (): LatencyHistogram => new LatencyHistogram();

/** Summarizes latencies in ms, given in any order. */
export function summarizeLatency(latenciesMs: Iterable<number>): LatencySummary {
  const histogram = latencyHistogram();
  for (const latencyMs of latenciesMs) histogram.record(latencyMs);
  return histogram.summary();
}

/**
 * Stores any number of latencies in one HdrHistogram of about 0.25 MB.
 *
 * It uses Node's built-in HdrHistogram (Gil Tene, hdrhistogram.org). Values are stored in
 * nanoseconds, so that three significant digits hold down to 1 µs.
 */
export class LatencyHistogram {
  readonly #nanoseconds: RecordableHistogram = createHistogram({
    lowest: 1,
    highest: HIGHEST_MS * NS_PER_MS,
    figures: 3,
  });
  #maxMs = 0;
  #belowRange = 0;
  #aboveRange = 0;
  #notNumbers = 0;

  record(latencyMs: number): void {
    if (Number.isNaN(latencyMs)) {
      this.#notNumbers += 1;
      return;
    }
    if (latencyMs < LOWEST_MS) this.#belowRange += 1;
    if (latencyMs > HIGHEST_MS) this.#aboveRange += 1;
    const clampedMs = Math.min(HIGHEST_MS, Math.max(LOWEST_MS, latencyMs));
    this.#maxMs = Math.max(this.#maxMs, clampedMs);
    this.#nanoseconds.record(Math.round(clampedMs * NS_PER_MS));
  }

  /** Adds all values of the other histogram, which is not changed. */
  merge(other: LatencyHistogram): void {
    this.#nanoseconds.add(other.#nanoseconds);
    this.#maxMs = Math.max(this.#maxMs, other.#maxMs);
    this.#belowRange += other.#belowRange;
    this.#aboveRange += other.#aboveRange;
    this.#notNumbers += other.#notNumbers;
  }

  summary(): LatencySummary {
    return {
      count: this.#nanoseconds.count,
      belowRange: this.#belowRange,
      aboveRange: this.#aboveRange,
      notNumbers: this.#notNumbers,
      latencies: this.#quantiles(),
    };
  }

  #quantiles(): LatencyQuantiles | undefined {
    if (this.#nanoseconds.count === 0) return undefined;
    return {
      p50Ms: this.#percentileMs(50),
      p95Ms: this.#percentileMs(95),
      p99Ms: this.#percentileMs(99),
      maxMs: this.#maxMs,
    };
  }

  /**
   * The value at rank ceil(percent * count / 100).
   *
   * HdrHistogram rounds to the nearest rank, so for p95 of 31 values it would return the 29th and
   * not the 30th. It is therefore asked for exactly 30/31. It returns the upper end of a bucket, so
   * the result is capped at the largest recorded value.
   */
  #percentileMs(percent: number): number {
    const { count } = this.#nanoseconds;
    const rank = Math.ceil((percent * count) / 100);
    const nanoseconds = this.#nanoseconds.percentile((100 * rank) / count);
    return Math.min(this.#maxMs, nanoseconds / NS_PER_MS);
  }
}
