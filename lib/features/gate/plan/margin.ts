import { UsageError } from '../../../core/errors/errors.ts';
import { formatMs } from '../../../core/text/duration.ts';
import type { Measure } from '../../../core/verdict/measure.ts';

/**
 * How much slower a candidate may be without counting as a regression. The larger of `share` and
 * `ms` applies.
 */
export interface Margin {
  /** A share of the baseline's time: 0.1 is 10 %. */
  readonly share: number;
  readonly ms: number;
  /**
   * Whether to add the range of the baseline's own samples, if they vary by more than the margin.
   */
  readonly allowsNoise?: true;
}

/**
 * A failover of 6 s may take 7.5 s. The timers of most products make it vary by 1 to 2 s, so a
 * smaller margin needs many samples.
 */
export const defaultMargin: Margin = { share: 0.25, ms: 1_000 };

/** A baseline time plus the margin. Any longer time is a regression. */
export const withMargin = ({ share, ms }: Margin, time: number): number =>
  time === Number.POSITIVE_INFINITY ? time : time + Math.max(share * time, ms);

/** The margin for amounts in a unit. Its time does not apply to counts. */
export const marginIn = (unit: Measure['unit'], margin: Margin): Margin =>
  unit === 'ms' ? margin : { ...margin, ms: 0 };

/**
 * Parses `10%`, `500ms`, `1s`, or a share and a time (`10%,500ms`), optionally with `noise`. An
 * omitted part is 0.
 */
export function parseMargin(text: string): Margin {
  const words = text.split(',').map((part) => part.trim());
  const parts = words.filter((word) => word !== 'noise');
  const read = parts.map((part) => /^(\d+(?:\.\d+)?)\s*(%|ms|s)$/.exec(part));
  const units = read.map((match) => (match?.[2] === '%' ? '%' : 'ms'));
  if (read.some((match) => match === null) || new Set(units).size < units.length) {
    throw new UsageError(`--margin: expected for example 10%,500ms, found '${text}'`, {
      hint: 'Give a percentage of the baseline’s time, a duration (ms or s), or both; the larger one applies. Add `noise` to also allow as much variance as the baseline has.',
    });
  }
  const numberOf = (...wanted: readonly string[]): number => {
    const match = read.find((one) => wanted.includes(one?.[2] ?? ''));
    return Number(match?.[1] ?? 0) * (match?.[2] === 's' ? 1_000 : 1);
  };
  const margin = { share: numberOf('%') / 100, ms: numberOf('ms', 's') };
  return parts.length < words.length ? { ...margin, allowsNoise: true } : margin;
}

/** `10 % or 500 ms, whichever is more`. */
export function describeMargin({ share, ms }: Margin): string {
  const percent = `${Number((share * 100).toPrecision(3))} %`;
  if (share === 0) return formatMs(ms);
  return ms === 0 ? percent : `${percent} or ${formatMs(ms)}, whichever is more`;
}

/** The margin in the format that `parseMargin` accepts. */
export const formatMargin = ({ share, ms, allowsNoise }: Margin): string =>
  [`${Number((share * 100).toPrecision(3))}%`, `${ms}ms`, ...(allowsNoise ? ['noise'] : [])].join();
