import { formatMs } from '../../core/duration.ts';
import { UsageError } from '../../core/errors.ts';

/** By how much a candidate may be slower before that counts: whichever of the two is more. */
export interface Margin {
  /** Of what the baseline takes, from 0 on: 0.1 is a tenth. */
  readonly share: number;
  readonly ms: number;
  /** Whether a time that scatters by more than that under the baseline itself is held to its scatter. */
  readonly scatter?: true;
}

/** A failover of 6 s may take 7.5 s. The timers of most products make it vary by 1 to 2 s, so less takes many samples. */
export const defaultMargin: Margin = { share: 0.25, ms: 1_000 };

/** A time of the baseline's with its margin: to be longer than that is to be worse. */
export const withMargin = ({ share, ms }: Margin, time: number): number =>
  time === Number.POSITIVE_INFINITY ? time : time + Math.max(share * time, ms);

/** Reads `10%`, `500ms`, `1s`, or two of them: `10%,500ms`, and `scatter` beside them. What is not said is 0. */
export function parseMargin(text: string): Margin {
  const words = text.split(',').map((part) => part.trim());
  const parts = words.filter((word) => word !== 'scatter');
  const read = parts.map((part) => /^(\d+(?:\.\d+)?)\s*(%|ms|s)$/.exec(part));
  const units = read.map((match) => (match?.[2] === '%' ? '%' : 'ms'));
  if (read.some((match) => match === null) || new Set(units).size < units.length) {
    throw new UsageError(`--margin: expected for example 10%,500ms, found '${text}'`, {
      hint: 'A share of what the baseline takes, a time (ms or s), or both: the larger one counts. With scatter beside them, a time may scatter as much as under the baseline.',
    });
  }
  const numberOf = (...wanted: readonly string[]): number => {
    const match = read.find((one) => wanted.includes(one?.[2] ?? ''));
    return Number(match?.[1] ?? 0) * (match?.[2] === 's' ? 1_000 : 1);
  };
  const margin = { share: numberOf('%') / 100, ms: numberOf('ms', 's') };
  return parts.length < words.length ? { ...margin, scatter: true } : margin;
}

/** `10 % or 500 ms, whichever is more`. */
export function describeMargin({ share, ms }: Margin): string {
  const percent = `${Number((share * 100).toPrecision(3))} %`;
  if (share === 0) return formatMs(ms);
  return ms === 0 ? percent : `${percent} or ${formatMs(ms)}, whichever is more`;
}

/** As `parseMargin` reads it. */
export const formatMargin = ({ share, ms, scatter }: Margin): string =>
  [`${Number((share * 100).toPrecision(3))}%`, `${ms}ms`, ...(scatter ? ['scatter'] : [])].join();
