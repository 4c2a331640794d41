// Some times depend on the phases of several timers, and differ by seconds from run to run under one configuration. To
// show that two such times are within 500 ms of each other takes up to a hundred pairs of runs. So the limit that must be shown
// is widened by the baseline's own scatter, and the difference that is found must still be within the margin.
import type { Span } from '../statistics/sample.ts';
import { shiftBetween } from '../statistics/shift.ts';
import { type Margin, withMargin } from './verdict/margin.ts';

/** By how much runs may differ, with their resolution; undefined where that is within the margin, or one never ended. */
export function scatterOf(spans: readonly Span[], margin: Margin): number | undefined {
  const shortest = Math.min(...spans.map(({ atLeast }) => atLeast));
  const longest = Math.max(...spans.map(({ atMost }) => atMost));
  const isScattered = Number.isFinite(longest) && longest > withMargin(margin, shortest);
  return isScattered ? longest - shortest : undefined;
}

/** Whether the median of all differences is within the margin. It says nothing of how sure that is. */
export function isFoundWithin(
  before: readonly Span[],
  after: readonly Span[],
  margin: Margin,
): boolean {
  const allowed = before.map((span) => exactly(withMargin(margin, middleOf(span))));
  const { estimate } = shiftBetween(allowed, after.map(middleOf).map(exactly));
  return estimate !== undefined && estimate.atMost <= 0;
}

const middleOf = ({ atLeast, atMost }: Span): number => (atLeast + atMost) / 2;

const exactly = (value: number): Span => ({ atLeast: value, atMost: value });
