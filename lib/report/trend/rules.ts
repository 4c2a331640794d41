/**
 * The rules for marking a scenario as flaky or drifting. docs/guides/trend.md and the page itself state
 * them too.
 */
export const rules = {
  /**
   * The latest nightly run consists of the last run and all runs that started within this time
   * before it.
   */
  nightMs: 24 * 3_600_000,
  /** Two runs of a scenario that are this far apart belong to different nights. */
  nightGapMs: 12 * 3_600_000,
  /** The failure rate of the latest night is compared with that of this many earlier nights. */
  earlierNights: 7,
  /** The maximum probability that any failure rate on the page is falsely marked as higher. */
  rateLevel: 0.05,
  /** If a scenario has more than `drawnRuns` runs in one night, this many represent it, for charts and drift. */
  sampledRuns: 10,
  /** Charts and drift use at most this many runs of a scenario. */
  readRuns: 80,
  /** A chart of failure rates shows this many nights. */
  drawnNights: 366,
  /** A cell is flaky if it both passed and failed within this many runs of one setup. */
  flakyRuns: 20,
  /**
   * The sizes of the recent window that is compared with the earlier values. With several sizes, a
   * shift is detected early and stays marked for a while.
   */
  recentValues: [6, 8, 10, 12, 15],
  /** The maximum number of values in both windows together, and the minimum in the earlier one. */
  comparedValues: 30,
  earlierValues: 8,
  /** The maximum probability that any series on the page is falsely marked as drifting. */
  driftLevel: 0.05,
  /** Medians must differ by more than this fraction, and by more than their resolution. */
  driftShare: 0.1,
  /** The level of all confidence intervals. */
  confidence: 0.95,
  /** The median's confidence interval uses this many recent runs with the same fault plan. */
  intervalRuns: 20,
  /** The run list shows this many of the newest runs. The store keeps all of them. */
  listedRuns: 1_000,
  /** A chart shows this many runs of a scenario. */
  drawnRuns: 40,
} as const;
