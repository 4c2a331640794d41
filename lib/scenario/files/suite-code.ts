import { relative, sep } from 'node:path';
import { toCamelCase } from './syntax/case.ts';
import type { Named } from './syntax/named.ts';

/** Records that a name must be imported, and returns it. */
export type UseImport = (word: string) => string;

/** A list up to this length is written on one line. */
const FITS = 80;

/** An array literal on one line, or with one item on each line. */
export function list(items: readonly string[]): string {
  const line = `[${items.join(', ')}]`;
  if (line.length <= FITS) return line;
  return `[\n${items.map((item) => `    ${item},\n`).join('')}  ]`;
}

/** The code that calls a recipe with its options. `written` is the same in file syntax. */
export function call(named: Named, written: unknown, use: UseImport): string {
  if (typeof named === 'string') return `${use(toCamelCase(named))}()`;
  const [[word, given] = ['', {}]] = Object.entries(named);
  const inFile = typeof written === 'object' && written !== null ? Object.values(written)[0] : {};
  return `${use(toCamelCase(word))}(${literal(given, inFile, use)})`;
}

/** A value as code. `written` is the same value in file syntax. */
export function literal(value: unknown, written: unknown, use: UseImport): string {
  if (typeof value === 'number') {
    return typeof written === 'string' ? durationCode(value, use) : count(value);
  }
  if (typeof value === 'string') return textOrFolder(value, written, use);
  const of = (key: string | number): unknown => (written as Readonly<Record<string, unknown>>)[key];
  if (Array.isArray(value)) {
    return `[${value.map((item, index) => literal(item, of(index), use)).join(', ')}]`;
  }
  if (typeof value !== 'object' || value === null) return String(value);
  const entries = Object.entries(value).filter(([, inner]) => inner !== undefined);
  const fields = entries.map(([key, inner]) => `${keyOf(key)}: ${literal(inner, of(key), use)}`);
  return fields.length === 0 ? '{}' : `{ ${fields.join(', ')} }`;
}

/** A duration as code, with its unit. */
export const durationCode = (ms: number, use: UseImport): string =>
  ms % 1_000 === 0 || (ms > 1_000 && ms % 100 === 0)
    ? `${use('seconds')}(${count(ms / 1_000)})`
    : `${use('milliseconds')}(${count(ms)})`;

/** A number as code, with thousands separators. */
export const count = (value: number): string =>
  Number.isSafeInteger(value) ? String(value).replaceAll(/\B(?=(\d{3})+$)/g, '_') : String(value);

/** A string, in quotes. */
export const text = (value: string): string =>
  `'${JSON.stringify(value).slice(1, -1).replaceAll('\\"', '"').replaceAll("'", "\\'")}'`;

const FIXTURES = 'blackstart:fixtures/';

function textOrFolder(value: string, written: unknown, use: UseImport): string {
  if (typeof written !== 'string' || written === value) return text(value);
  if (written.startsWith(FIXTURES)) {
    return `${use('fixtureFolder')}(${text(written.slice(FIXTURES.length))})`;
  }
  const fromHere = relative(process.cwd(), value);
  return text((fromHere.startsWith('..') ? value : fromHere).split(sep).join('/'));
}

const keyOf = (key: string): string => (/^[A-Za-z_$][\w$]*$/.test(key) ? key : text(key));
