import type { ChangedSetting } from './settings.ts';

/** Longer values are truncated. */
const VALUE_LENGTH = 100;

/** `500 -> 151 (by default)`. */
export function changeWords({ before, after, byDefault }: ChangedSetting): string {
  // Next to another value, an empty one is shown as "". Alone, it may be a setting that takes no
  // value.
  const empty = before === undefined || after === undefined ? 'set' : '""';
  const words = (arm: 'before' | 'after', value: string | undefined): string =>
    `${valueWords(value, empty)}${arm === byDefault ? ' (by default)' : ''}`;
  const [was, is] = [words('before', before), words('after', after)];
  // Two masked secrets, or two truncated values, can be printed the same.
  return `${was} -> ${is}${was === is ? ' (a different value)' : ''}`;
}

/** A value on one line. `empty` is shown for an empty value. */
export function valueWords(value: string | undefined, empty: string): string {
  if (value === undefined) return 'not set';
  const line = value.replaceAll(/\s+/g, ' ');
  if (line === '') return empty;
  return line.length > VALUE_LENGTH ? `${line.slice(0, VALUE_LENGTH)}…` : line;
}
