import { type Line, span } from './line.ts';

/** A line with its priority on a short terminal. The lowest rank is dropped last. */
export interface Ranked {
  readonly line: Line;
  readonly rank: number;
}

/** From essential lines to lines that only help readability. */
export const ranks = {
  title: 0,
  notice: 1,
  activity: 2,
  phases: 3,
  load: 4,
  activeFault: 5,
  machine: 6,
  redundancyLacking: 7,
  wait: 7,
  pendingFault: 8,
  redundancyFull: 9,
  harness: 10,
  healedFault: 11,
  heading: 12,
  gap: 13,
} as const;

export const gap: Ranked = { line: [], rank: ranks.gap };

/** Keeps as many lines as fit. The last line then counts the omitted ones. */
export function fitToRows(lines: readonly Ranked[], rows: number): readonly Line[] {
  const readable = withoutGaps(lines, lines.length - rows);
  if (readable.length <= rows) return readable.map(({ line }) => line);
  const kept = new Set(
    readable
      .map((one, place) => ({ one, place }))
      .sort((a, b) => a.one.rank - b.one.rank || a.place - b.place)
      .slice(0, Math.max(0, rows - 1))
      .map(({ one }) => one),
  );
  const left = readable.length - kept.size;
  return [
    ...readable.filter((one) => kept.has(one)).map(({ line }) => line),
    [span(`… ${left} more lines on a taller terminal`, 'dim')],
  ].slice(0, Math.max(0, rows));
}

/** Drops empty lines first. They are not counted as omitted. */
function withoutGaps(lines: readonly Ranked[], tooMany: number): readonly Ranked[] {
  let left = tooMany;
  return lines.filter(({ rank }) => {
    if (rank !== ranks.gap || left <= 0) return true;
    left -= 1;
    return false;
  });
}
