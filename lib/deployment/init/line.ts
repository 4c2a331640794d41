import { stringify } from 'yaml';
import type { Line } from '../../protocols/line.ts';

/** Marks a line that `init` could not determine. */
export const MARK = 'TODO';

/** A value as YAML on one line. */
export const inline = (value: unknown): string =>
  stringify(value, { collectionStyle: 'flow', lineWidth: 0, singleQuote: true, blockQuote: false })
    .trim()
    .replaceAll(/(?<=\[) | (?=\])/g, '');

export function formatLine({ key, value, todo, comment, isExample }: Line): string {
  const after = todo === undefined ? comment : `${MARK}: ${todo}`;
  // It may quote a server, or the name of a file.
  const plain = after?.replaceAll(/\p{Cc}/gu, ' ');
  return `${isExample ? '# ' : ''}${key}: ${inline(value)}${plain === undefined ? '' : `   # ${plain}`}`;
}
