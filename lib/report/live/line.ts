import { styleText } from 'node:util';
import stringWidth from 'string-width';
import { sum } from '../../core/lists.ts';

/**
 * The style of a piece of text if colours are on. Style is never the only way to convey
 * information.
 */
export type Style = 'plain' | 'strong' | 'dim' | 'good' | 'attention' | 'bad';

export interface Span {
  readonly text: string;
  readonly style: Style;
}

/** One line on a terminal, without the line break. */
export type Line = readonly Span[];

const styles = {
  strong: ['bold'],
  dim: ['dim'],
  good: ['green'],
  attention: ['yellow'],
  bad: ['red', 'bold'],
} as const;

/**
 * Characters that are one column wide: ASCII and this view's symbols. A real width lookup takes 30
 * µs, 50 times a frame.
 */
const narrow = /^[\x20-\x7e…–·◆◇●○✓✕▶]*$/;
const graphemes = new Intl.Segmenter();

/**
 * A piece of a line. Control characters become spaces, because product output could move the
 * cursor.
 */
export const span = (text: string, style: Style = 'plain'): Span => ({
  text: narrow.test(text) ? text : text.replace(/\p{Cc}/gu, ' '),
  style,
});

/** The width of a text in columns, with a fast path for the usual narrow characters. */
export const widthOf = (text: string): number =>
  narrow.test(text) ? text.length : stringWidth(text);

export const lineWidth = (line: Line): number => sum(line, ({ text }) => widthOf(text));

/** Truncates a line to a width, with an ellipsis if something is cut off. */
export function truncate(line: Line, columns: number): Line {
  if (lineWidth(line) <= columns) return line;
  let left = Math.max(0, columns - 1);
  const kept: Span[] = [];
  for (const { text, style } of line) {
    const width = widthOf(text);
    if (width > left) {
      return [...kept, { text: startOf(text, left), style }, { text: '…', style: 'dim' }];
    }
    left -= width;
    kept.push({ text, style });
  }
  return kept;
}

function startOf(text: string, columns: number): string {
  if (narrow.test(text)) return text.slice(0, columns);
  let start = '';
  let width = 0;
  for (const { segment } of graphemes.segment(text)) {
    width += stringWidth(segment);
    if (width > columns) break;
    start += segment;
  }
  return start;
}

/** Appends a right-aligned part to a line. Only the left part is truncated. */
export function withRight(line: Line, right: Line, columns: number): Line {
  const gap = columns - lineWidth(right);
  const left = truncate(line, Math.max(0, gap - 2));
  return truncate(
    [...left, span(' '.repeat(Math.max(0, gap - lineWidth(left)))), ...right],
    columns,
  );
}

/** Lays out cells in columns of the given widths. A cell that is too long is not truncated. */
export const row = (cells: readonly Span[], widths: readonly number[]): Line =>
  cells.map(({ text, style }, index) => {
    const gap = (widths[index] ?? 0) - widthOf(text);
    return { text: text + ' '.repeat(Math.max(0, gap) + 2), style };
  });

/** Renders a line for a terminal, without trailing spaces. */
export const paint = (line: Line, colour: 'yes' | 'no'): string =>
  withoutTail(line)
    .map(({ text, style }) =>
      colour === 'no' || style === 'plain'
        ? text
        : styleText([...styles[style]], text, { validateStream: false }),
    )
    .join('');

function withoutTail(line: Line): Line {
  const last = line.findLastIndex(({ text }) => text.trimEnd() !== '');
  return line
    .slice(0, last + 1)
    .map((one, place) => (place === last ? { ...one, text: one.text.trimEnd() } : one));
}
