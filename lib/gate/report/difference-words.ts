import { formatValue } from '../../core/format-value.ts';
import type { Span } from '../../statistics/sample.ts';
import type { Comparison } from '../verdict/comparison.ts';
import type { Series } from '../verdict/series.ts';

type Unit = Series['measure'];

const UNKNOWN = 'unknown';

/** More than the resolution of two times. */
const WIDE_MS = 500;

/** By how much the candidate takes longer: `+120 ms (-300 ms to +540 ms)`. */
export function differenceWords(comparison: Comparison): string {
  const { measure, estimate, interval } = comparison;
  if (estimate === undefined) return UNKNOWN;
  const difference = isWidened(comparison, estimate)
    ? rangeWords(withoutEmptyEnds(estimate, comparison), measure)
    : middleWords(estimate, measure);
  if (interval === undefined) {
    return difference === UNKNOWN ? UNKNOWN : `${difference} (too few to say how surely)`;
  }
  return `${difference} (${signed(interval.atLeast, measure)} to ${signed(interval.atMost, measure)})`;
}

/** Whether a time may have been far shorter than it was found, as on a slow machine: a middle means nothing then. */
const isWidened = ({ of }: Series, { atLeast, atMost }: Span): boolean =>
  atMost - atLeast > WIDE_MS &&
  [...of.baseline, ...of.candidate].some((one) => one.span !== undefined && one.caution !== '');

/** An end that only says that nothing takes less than no time says nothing of the difference. */
function withoutEmptyEnds({ atLeast, atMost }: Span, { spans }: Comparison): Span {
  const shortest = (all: readonly Span[]) => Math.min(...all.map((one) => one.atMost));
  return {
    atLeast: atLeast <= -shortest(spans.baseline) ? Number.NEGATIVE_INFINITY : atLeast,
    atMost: atMost >= shortest(spans.candidate) ? Number.POSITIVE_INFINITY : atMost,
  };
}

const rangeWords = (span: Span, unit: Unit): string =>
  isClosed(span)
    ? `${signed(span.atLeast, unit)} to ${signed(span.atMost, unit)}`
    : openWords(span, unit);

/** The middle of what resolution leaves open; an end that is open stays so. */
const middleWords = (span: Span, unit: Unit): string =>
  isClosed(span) ? signed((span.atLeast + span.atMost) / 2, unit) : openWords(span, unit);

const isClosed = ({ atLeast, atMost }: Span): boolean =>
  Number.isFinite(atLeast) && Number.isFinite(atMost);

function openWords({ atLeast, atMost }: Span, unit: Unit): string {
  if (Number.isFinite(atLeast)) return `at least ${signed(atLeast, unit)}`;
  return Number.isFinite(atMost) ? `at most ${signed(atMost, unit)}` : UNKNOWN;
}

function signed(value: number, unit: Unit): string {
  if (!Number.isFinite(value)) return 'no end';
  return `${value > 0 ? '+' : ''}${formatValue(unit, value)}`;
}
