import { UsageError } from '../../core/errors/errors.ts';
import { formatMs } from '../../core/text/duration.ts';
import type { Measure } from '../../judge/verdict/measure.ts';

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
  /** A share of a time's limit, to which the margin may grow. */
  readonly ofLimit?: number;
  /** The share for the lost writes of one pair of runs, if it is not `share`. */
  readonly ofLoss?: number;
  /** The share `ofLimit` for one time; see `marginWithin`. */
  readonly spareMs?: number;
}

/**
 * A failover of 6 s may take 7.5 s. The timers of most products make it vary by 1 to 2 s, so a
 * smaller margin needs many samples.
 */
export const defaultMargin: Margin = { share: 0.25, ms: 1_000 };

/**
 * The default without `--thorough`. It is wider for a time far below its limit: with a limit of 60
 * s, a restart of 0.6 s may take 3 s, and one of 6 s may take 8.4 s. The losses of one pair may
 * differ by a factor of 3, because a server that flushes once a second loses between 0 and 1 s of writes.
 */
export const screeningMargin: Margin = { ...defaultMargin, ofLimit: 0.05, ofLoss: 2 };

/**
 * The cap on the wider margin: a time may grow by this factor, or up to this many ms. A failover of
 * 2 s can therefore never double.
 */
const LONGEST_BY_LIMIT = { factor: 1.4, ms: 3_000 };

/** A baseline time plus the margin. Any longer time is a regression. */
export function withMargin({ share, ms, spareMs = 0 }: Margin, time: number): number {
  if (time === Number.POSITIVE_INFINITY) return time;
  const longest = Math.max(LONGEST_BY_LIMIT.factor * time, LONGEST_BY_LIMIT.ms);
  return Math.max(time + Math.max(share * time, ms), Math.min(time + spareMs, longest));
}

/** The margin of a time with this limit. A time without one gets the widest. */
export const marginWithin = (limitMs: number | undefined, margin: Margin): Margin =>
  margin.ofLimit === undefined
    ? margin
    : { ...margin, spareMs: margin.ofLimit * (limitMs ?? Number.POSITIVE_INFINITY) };

/** The margin for one measure. For a count, only the share applies, and not the ms. */
export function marginIn({ name, unit }: Pick<Measure, 'name' | 'unit'>, margin: Margin): Margin {
  if (unit === 'ms') return margin;
  const { share, ofLoss = share } = margin;
  return { ...margin, share: name === 'lost-writes' ? ofLoss : share, ms: 0, spareMs: 0 };
}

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
export function describeMargin({ share, ms, ofLimit }: Margin): string {
  const percent = `${Number((share * 100).toPrecision(3))} %`;
  if (share === 0) return formatMs(ms);
  if (ms === 0) return percent;
  const byLimit = ofLimit === undefined ? '' : '; a time far below its limit may grow more';
  return `${percent} or ${formatMs(ms)}, whichever is more${byLimit}`;
}

/** The margin in the format that `parseMargin` accepts. */
export const formatMargin = ({ share, ms, allowsNoise }: Margin): string =>
  [`${Number((share * 100).toPrecision(3))}%`, `${ms}ms`, ...(allowsNoise ? ['noise'] : [])].join();
