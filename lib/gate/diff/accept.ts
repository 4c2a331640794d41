import { matchesGlob } from 'node:path';
import { type Difference, matchesPattern } from '../../configuration/compare/difference.ts';
import { shellQuote } from '../../core/text/shell-quote.ts';

/**
 * Accepts a `not judged` difference if an `--accept` pattern matches it. Otherwise adds a hint on
 * how to accept it. A difference that already has another next step cannot be accepted.
 */
export function withAccepted(difference: Difference, patterns: readonly string[]): Difference {
  if (difference.status !== 'not judged' || difference.next !== undefined) return difference;
  const { file, setting } = difference;
  const pattern = patterns.find((one) => namesFile(one, file) || namesSetting(one, setting));
  if (pattern !== undefined) {
    return { ...difference, status: 'accepted', reason: `by --accept ${shellQuote(pattern)}` };
  }
  const name = setting ?? file;
  const option = `--accept${name.startsWith('-') ? '=' : ' '}${shellQuote(name)}`;
  return { ...difference, next: `review it yourself, then add ${option}` };
}

/**
 * Whether a pattern matches a file: by its path, a glob, a parent folder, or the end of its path.
 */
function namesFile(pattern: string, file: string): boolean {
  const glob = pattern.replace(/^\.?\/|\/$/g, '');
  const globs = [glob, `**/${glob}`, ...(pattern.includes('/') ? [`**/${glob}/**`] : [])];
  return file === glob || (glob !== '' && globs.some((one) => matchesGlob(file, one)));
}

/**
 * Whether a pattern matches a setting, with or without its section. Dashes and underscores are
 * equivalent.
 */
export function namesSetting(pattern: string, setting: string | undefined): boolean {
  if (setting === undefined) return false;
  const plain = (text: string): string => text.replaceAll('-', '_');
  return [setting, setting.split(': ').at(-1) ?? ''].some((name) =>
    matchesPattern(plain(name), plain(pattern)),
  );
}
