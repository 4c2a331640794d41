import { diffArrays } from 'diff';

/** Consecutive lines that were kept, removed or added. */
export interface LineRun<Line> {
  readonly value: readonly Line[];
  readonly added: boolean;
  readonly removed: boolean;
}

/** The time to find the shortest diff grows with the square of the changed lines, and no signal is handled meanwhile. */
export const DIFF_LIMITS = { maxEditLength: 2_000, timeout: 2_000 } as const;

/** The diff of two lists of lines. Beyond `DIFF_LIMITS`, all between their common start and end counts as replaced. */
export function lineRuns<Line>(
  before: readonly Line[],
  after: readonly Line[],
  comparator: (one: Line, other: Line) => boolean,
): readonly LineRun<Line>[] {
  const shortest = diffArrays([...before], [...after], { comparator, ...DIFF_LIMITS });
  if (shortest !== undefined) return shortest;
  const [start, end] = commonEnds(before, after, comparator);
  const kept = { added: false, removed: false };
  return [
    { ...kept, value: before.slice(0, start) },
    { ...kept, value: before.slice(start, before.length - end), removed: true },
    { ...kept, value: after.slice(start, after.length - end), added: true },
    { ...kept, value: before.slice(before.length - end) },
  ];
}

/** The number of equal lines at the start of two lists, and at their end. */
export function commonEnds<Line>(
  before: readonly Line[],
  after: readonly Line[],
  isEqual: (one: Line, other: Line) => boolean,
): readonly [start: number, end: number] {
  const most = Math.min(before.length, after.length);
  const isEqualAt = (index: number): boolean =>
    isEqual(before.at(index) as Line, after.at(index) as Line);
  let [start, end] = [0, 0];
  while (start < most && isEqualAt(start)) start += 1;
  while (start + end < most && isEqualAt(-1 - end)) end += 1;
  return [start, end];
}
