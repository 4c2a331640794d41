import { stringify } from 'yaml';

/** Marks a line that `init` could not determine. */
export const MARK = 'TODO';

/** A line of blackstart.yaml. */
export interface Line {
  readonly key: string;
  readonly value: unknown;
  /** What the user must check. */
  readonly todo?: string | undefined;
  /** What the user may want to know. */
  readonly comment?: string;
  /** Set if the line is written as a comment, because the value is only an example. */
  readonly isExample?: true;
}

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

/** The line for a password that was not found. */
export const missingPassword = (key: string, todo: string): Line => ({
  key,
  value: '$PASSWORD',
  isExample: true,
  todo,
});
