/** A duration in milliseconds. */
export const milliseconds = (count: number): number => count;

/**
 * Converts seconds to milliseconds. Rounds to microseconds, because 65.1 * 1,000 is not 65,100 in
 * floating point.
 */
export const seconds = (count: number): number => Math.round(count * 1_000_000) / 1_000;

/**
 * Formats a duration: `7.40 s`, `83 ms`. The number of digits depends on the size, not on the
 * precision.
 */
export function formatMs(ms: number): string {
  if (!Number.isFinite(ms)) return 'never';
  const size = Math.abs(ms);
  if (size < 10) return `${Number(ms.toFixed(1))} ms`;
  if (size < 1_000) return `${Math.round(ms)} ms`;
  if (size < 100_000) return `${(ms / 1_000).toFixed(2)} s`;
  return `${Math.round(ms / 1_000)} s`;
}

/** Rounds a time in ms to the precision of a history. */
export const roundToMicrosecond = (ms: number): number => Math.round(ms * 1_000) / 1_000;
