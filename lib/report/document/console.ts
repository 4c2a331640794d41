import { styleText } from 'node:util';
import ConsoleTable from 'cli-table3';
import { sum } from '../../core/lists.ts';
import { stringWidth } from '../../core/text/string-width.ts';
import { labelled, SCREEN, screenOf, wrapped } from '../console/screen.ts';
import { symbols } from '../text/format.ts';
import {
  type Block,
  type Content,
  gridFor,
  itemsFor,
  type List,
  mark,
  type Screen,
  spansFor,
  type Table,
  type Text,
} from './document.ts';

export interface ColourOptions {
  readonly colour: 'yes' | 'no';
}

const PLAIN: ColourOptions = { colour: 'no' };

/** The content of a document for a terminal. No text in it can control the terminal. */
export const toConsole = (content: Content, options: ColourOptions = PLAIN): string =>
  linesOf(content, options).join('\n');

const linesOf = (content: Content, options: ColourOptions): readonly string[] =>
  itemsFor('console', content).flatMap((block) => blockLines(block, options));

function blockLines(block: Block, options: ColourOptions): readonly string[] {
  switch (block.type) {
    case 'paragraph':
      return textOf(block.text, options).split('\n');
    case 'list':
      return listLines(block, options);
    case 'table':
      return tableLines(block, options);
    case 'code':
      return block.lines.map((line) => `${' '.repeat(block.indent ?? 0)}${printable(line)}`);
    case 'command':
      return [labelled(block.label, printable(block.command))];
    case 'section':
    case 'fold':
      return linesOf(block.content, options);
    case 'screen':
      return screenLines(block, options);
    case 'figure':
      return [];
  }
}

const COLOURS = {
  pass: 'green',
  fail: 'red',
  unknown: 'yellow',
  skipped: 'cyan',
  error: 'magenta',
} as const;

const textOf = (text: Text, { colour }: ColourOptions): string =>
  spansFor('console', text)
    .map(({ text: raw, verdict, isNote }) => {
      const plain = printable(raw);
      if (verdict === undefined) return isNote ? `\n${plain}` : plain;
      const marked = `${symbols[verdict]} ${plain}`;
      if (colour === 'no') return marked;
      return styleText([COLOURS[verdict], 'bold'], marked, { validateStream: false });
    })
    .join('');

const printable = (text: string): string => text.replaceAll(/(?![\t\n])\p{Cc}/gu, ' ');

/** Each item is one line, so that none can pose as a verdict. */
function listLines({ title, prefix, items }: List, options: ColourOptions): readonly string[] {
  const lines = items
    .map((item) => textOf(item, options).replaceAll('\n', ' '))
    .filter((line) => line !== '');
  if (prefix !== undefined) return lines.map((line) => `${prefix}${line}`);
  if (title === undefined || lines.length === 0) return lines;
  return [`${printable(title)}:`, ...lines.map((line) => `  ${line}`)];
}

function screenLines(screen: Screen, options: ColourOptions): readonly string[] {
  const plainMark = textOf(mark(screen.verdict), PLAIN);
  const results = itemsFor('console', screen.results).flatMap((block) =>
    blockLines(block, options).flatMap((line) =>
      block.type === 'paragraph' ? wrapped(line) : line,
    ),
  );
  // The codes of a colour must not count as columns, so the verdict gets them after it is wrapped.
  return screenOf({
    ...screen,
    verdict: `${plainMark}: ${printable(screen.because)}`,
    results,
    next: screen.next && printable(screen.next),
    commands: linesOf(screen.commands, options),
  })
    .replace(plainMark, textOf(mark(screen.verdict), options))
    .split('\n');
}

function tableLines(table: Table, options: ColourOptions): readonly string[] {
  const { head: titles, body } = gridFor('console', table);
  if (body.length === 0) return [];
  const { widths } = table;
  const head = titles.map(printable);
  const rows = body.map((cells) =>
    cells.map((cell) => {
      const text = textOf(cell, options);
      return widths === undefined ? text.replaceAll(SPACE_IN_FIGURE, KEPT_SPACE) : text;
    }),
  );
  const drawn = new ConsoleTable({
    head,
    style: { head: [], border: [], compact: widths !== 'ruled' },
    wordWrap: true,
    colWidths: typeof widths === 'string' ? [] : [...(widths ?? fittingWidths([head, ...rows]))],
  });
  drawn.push(...rows);
  return drawn.toString().replaceAll(KEPT_SPACE, ' ').split('\n');
}

/** `> 6.30 s` stays on one row. The table breaks even at a no-break space, so a private character stands in. */
const SPACE_IN_FIGURE = /(?<=\d) (?=m?s\b|%)|(?<=[>±=]) | (?==)/g;
const KEPT_SPACE = '\uE000';

const PADDING = 2;

/** Narrows the columns with the most to spare, until the table is no wider than the screen. */
function fittingWidths(rows: readonly (readonly string[])[]): readonly number[] {
  const widestOf = (separator: RegExp): number[] =>
    (rows[0] ?? []).map((_, column) => {
      const parts = rows.flatMap((row) => (row[column] ?? '').split(separator));
      return Math.max(...parts.map((part) => stringWidth(part))) + PADDING;
    });
  const [widths, least] = [widestOf(/\n/), widestOf(/\s/)];
  while (sum(widths, (width) => width + 1) >= SCREEN.columns) {
    const spare = widths.map((width, column) => width - (least[column] ?? 0));
    const column = spare.indexOf(Math.max(...spare));
    if (spare[column] === 0) break;
    widths[column] = (widths[column] ?? 0) - 1;
  }
  return widths;
}
