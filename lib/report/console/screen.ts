import { stringWidth } from '../../core/text/string-width.ts';

/** The size that a failure should fit into, from its verdict on. */
export const SCREEN = { rows: 24, columns: 100 } as const;

/** A statement that a screen shows if it has room. */
export interface ScreenItem {
  /** One short word, such as `log`. */
  readonly label: string;
  readonly text: string;
  /** Items with a lower rank get their room first. */
  readonly rank: number;
  /** The text is cut after this many rows. Default: 2. */
  readonly rows?: number;
}

/** The parts of a screen as text, in their order. */
export interface ScreenText {
  readonly verdict: string;
  /** The rows of the table. */
  readonly results: readonly string[];
  readonly findings: readonly ScreenItem[];
  readonly causes: readonly ScreenItem[];
  /** Where the items are that have no room: `in the report`. */
  readonly rest: string;
  /** What the causes differ from: `the steady phase`. */
  readonly comparedWith?: string;
  readonly next: string | undefined;
  /** These are never wrapped, so that they can be copied. */
  readonly commands: readonly string[];
  /** One row that replaces the first `rows` of the commands, if those would displace an item. */
  readonly folded?: { readonly rows: number; readonly into: string };
}

/** A table of many services makes the screen longer, and does not displace the cause. */
const LEAST_ROOM = 8;

/** The heading of the cause, and the path of the report, which the command adds. */
const OTHER_ROWS = 2;

/** The verdict, the table and the next step in full, and as many items between them as fit. */
export function screenOf({ folded, ...screen }: ScreenText): string {
  const { verdict, results, findings, causes, rest, comparedWith, next, commands } = screen;
  const top = [...verdict.split('\n').flatMap((line) => wrapped(line)), ...results];
  const bottom = [...(next === undefined ? [] : wrapped(labelled('next', next))), ...commands];
  const taken = top.length + bottom.length + OTHER_ROWS;
  const room = Math.max(LEAST_ROOM, SCREEN.rows - taken);
  const shown = fitItems([...findings, ...causes], room);
  const rowsOf = (items: readonly ScreenItem[]) => items.flatMap((item) => shown.get(item) ?? []);
  const hidden = findings.length + causes.length - shown.size;
  if (folded && (hidden > 0 || taken + rowsOf([...findings, ...causes]).length > SCREEN.rows))
    return screenOf({ ...screen, commands: commands.toSpliced(0, folded.rows, folded.into) });
  const more = hidden === 0 ? '' : ` (${hidden} more ${rest})`;
  const compared = comparedWith ? `, compared with ${comparedWith}` : '';
  const title = [`Likely cause${compared}${more}:`, `Likely cause${compared}:`].find(
    ({ length }) => length <= SCREEN.columns,
  );
  const heading = rowsOf(causes).length > 0 ? (title ?? 'Likely cause:') : more && ` ${more}`;
  return [
    ...top,
    ...rowsOf(findings),
    ...(heading ? [heading] : []),
    ...rowsOf(causes),
    ...bottom,
  ].join('\n');
}

/** Whether a sentence already says what an item would. The subject before the item's colon may be worded differently. */
export const isStatedIn = (sentence: string, text: string): boolean =>
  sentence.includes(text) || sentence.includes(text.replace(/^.*?: (?=.{20})/, ''));

const INDENT = 10;

/** `  next:   text`, on one line. */
export const labelled = (label: string, text: string): string =>
  `${`  ${label}: `.padEnd(INDENT)}${text}`;

/** The rows of the most important items that fit into `room` rows. */
function fitItems(
  items: readonly ScreenItem[],
  room: number,
): ReadonlyMap<ScreenItem, readonly string[]> {
  const shown = new Map<ScreenItem, readonly string[]>();
  let left = room;
  for (const item of items.toSorted((one, other) => one.rank - other.rank)) {
    // A log line or a command's output must not control the terminal.
    const text = item.text.replaceAll(/[\p{Cc}\s]+/gu, ' ').trim();
    const rows = wrapped(labelled(item.label, text), item.rows ?? 2);
    if (rows.length > left) continue;
    shown.set(item, rows);
    left -= rows.length;
  }
  return shown;
}

/** Breaks a line into indented rows, and cuts it after `most` rows. */
export function wrapped(line: string, most: number = Number.POSITIVE_INFINITY): readonly string[] {
  // A search of the output finds a message only if it is on one row, so clauses stay together if that costs no row.
  const byWord = breakLine(line, SCREEN.columns, most);
  const byClause = breakLine(line, SHORTEST_ROW, most);
  if (byClause.length <= Math.min(most, byWord.length)) return byClause;
  if (byWord.length <= most) return byWord;
  const last = `${byWord[most - 1]} ${byWord[most]?.trimStart()}`;
  return [...byWord.slice(0, most - 1), `${last.slice(0, fitting(last) - 1).trimEnd()}…`];
}

const SHORTEST_ROW = 50;

/** Ends a row at a clause after the column `from`, or else at a word. What exceeds `most` rows is one more row. */
function breakLine(line: string, from: number, most: number): readonly string[] {
  const rows: string[] = [];
  let rest = line;
  while (rows.length < most && fitting(rest) < rest.length) {
    const head = rest.slice(0, fitting(rest) + 1);
    const clause = [...head.matchAll(/(?<=[.;:]) | (?=[(⏎])/g)].at(-1)?.index ?? 0;
    const space = clause >= from ? clause : head.lastIndexOf(' ');
    // A text that is never cut may hold a path, which must stay whole.
    const afterLongWord = Number.isFinite(most) ? head.length - 1 : rest.indexOf(' ', head.length);
    const end = space > INDENT ? space : afterLongWord;
    if (end === -1) break;
    rows.push(rest.slice(0, end).trimEnd());
    rest = ' '.repeat(INDENT) + rest.slice(end).trimStart();
  }
  return [...rows, rest];
}

/** How many characters of a line fit into one row. */
function fitting(line: string): number {
  let length = Math.min(line.length, SCREEN.columns);
  while (stringWidth(line.slice(0, length)) > SCREEN.columns) length -= 1;
  return length;
}
