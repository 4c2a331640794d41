import { matchesGlob } from 'node:path';
import { matchesPattern } from '../../../configuration/changes/difference.ts';
import { shellQuote } from '../../../core/text/shell-quote.ts';
import type { Difference } from '../../../core/user-files/difference.ts';

/**
 * Accepts a `not judged` difference or a `shared` input if an `--accept` pattern matches it. The
 * pattern `shared` matches all of the latter. A difference that stays gets a hint on how to accept it.
 * One that already has another next step cannot be accepted.
 */
export function withAccepted(difference: Difference, patterns: readonly string[]): Difference {
  const { file, setting, status } = difference;
  if ((status !== 'not judged' && status !== 'shared') || difference.next !== undefined)
    return difference;
  const pattern = patterns.find(
    (one) =>
      namesFile(one, file) || namesSetting(one, setting) || (status === 'shared' && one === status),
  );
  if (pattern !== undefined) {
    return { ...difference, status: 'accepted', reason: `by --accept ${shellQuote(pattern)}` };
  }
  if (status === 'shared') return difference;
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
  return (
    file === glob ||
    file === pattern ||
    (glob !== '' && globs.some((one) => matchesGlob(file, one)))
  );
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
