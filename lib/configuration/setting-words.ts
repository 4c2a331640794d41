import type { ChangedSetting } from './settings-in.ts';

/** A longer value is cut short. */
const VALUE_LENGTH = 100;

/** `500 -> 151 (by default)`. */
export function changeWords({ before, after, byDefault }: ChangedSetting): string {
  // Beside a value, an empty one is one; alone it may be a line that has none.
  const empty = before === undefined || after === undefined ? 'set' : '""';
  const words = (arm: 'before' | 'after', value: string | undefined): string =>
    `${valueWords(value, empty)}${arm === byDefault ? ' (by default)' : ''}`;
  const [was, is] = [words('before', before), words('after', after)];
  // Two secrets look alike, and so do two long values.
  return `${was} -> ${is}${was === is ? ' (another one)' : ''}`;
}

/** A value on one line; `empty` stands for one without text. */
export function valueWords(value: string | undefined, empty: string): string {
  if (value === undefined) return 'not set';
  const line = value.replaceAll(/\s+/g, ' ');
  if (line === '') return empty;
  return line.length > VALUE_LENGTH ? `${line.slice(0, VALUE_LENGTH)}…` : line;
}
