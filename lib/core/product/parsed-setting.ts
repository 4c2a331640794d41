import { UsageError } from '../errors/errors.ts';
import { withoutSecrets } from '../text/secrets.ts';
import { shortLine } from '../text/short-line.ts';

/** The contents of a product's configuration files, by path within its folder. */
export type ConfigTexts = ReadonlyMap<string, string>;

/** A position in a product's configuration files. */
export interface SourceLocation {
  readonly file: string;
  /** From 1. */
  readonly line: number;
}

/** One setting, parsed by the product's own grammar. */
export interface ParsedSetting extends SourceLocation {
  /** The enclosing group, section or block. Empty if there is none. */
  readonly section: string;
  /** The name as written in the file: `loose-innodb-buffer-pool-size`. */
  readonly written: string;
  /** The canonical name. */
  readonly name: string;
  /** The normalised value, without quotes. */
  readonly value: string;
  /** Set if it adds to earlier settings of the same name instead of replacing them. */
  readonly adds?: true;
}

/** A line that the product could not parse either, or that refers to a file that was not given. */
export interface ParseProblem extends SourceLocation {
  /** It never quotes the line, which may contain a secret. */
  readonly why: string;
}

/** The parsed settings, in the order in which the product reads them. */
export interface ParsedConfig {
  readonly settings: readonly ParsedSetting[];
  readonly notUnderstood: readonly ParseProblem[];
}

/** The last setting with a name. In most products, that one is in effect. */
export const lastOf = (
  settings: readonly ParsedSetting[],
  name: string,
): ParsedSetting | undefined => settings.findLast((one) => one.name === name);

/** The error for a value that the product would reject too. The user must fix it. */
export function unexpectedValue(
  { file, line, written, value }: ParsedSetting,
  expected: string,
): UsageError {
  const found = shortLine(withoutSecrets(`${written} = '${value}'`).text);
  return new UsageError(`${file} line ${line}: expected ${expected}, found ${found}`, {
    hint: 'Fix this value. Predictions from these files depend on it.',
  });
}

/** Parses a non-negative integer. Returns undefined if the setting is absent. */
export function wholeNumber(setting: ParsedSetting | undefined): number | undefined {
  if (setting === undefined) return undefined;
  if (/^\+?\d+$/.test(setting.value)) return Number(setting.value);
  throw unexpectedValue(setting, 'a whole number');
}
