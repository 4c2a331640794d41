import { matchesGlob } from 'node:path';
import { type Difference, matchesPattern } from '../../configuration/difference.ts';
import { inShell } from '../../core/in-shell.ts';

/** Accepts a difference that is not judged if a pattern of `--accept` names it. Otherwise adds the next step. */
export function withAccepted(difference: Difference, patterns: readonly string[]): Difference {
  if (difference.status !== 'not judged') return difference;
  const { file, setting } = difference;
  const pattern = patterns.find((one) => namesFile(one, file) || namesSetting(one, setting));
  if (pattern !== undefined) {
    return { ...difference, status: 'accepted', reason: `by --accept ${inShell(pattern)}` };
  }
  const name = setting ?? file;
  const option = `--accept${name.startsWith('-') ? '=' : ' '}${inShell(name)}`;
  return { ...difference, next: `review it yourself, then add ${option}` };
}

/** By its path, a glob, a folder above it, or the end of its path. */
function namesFile(pattern: string, file: string): boolean {
  const glob = pattern.replace(/^\.?\/|\/$/g, '');
  const globs = [glob, `**/${glob}`, ...(pattern.includes('/') ? [`**/${glob}/**`] : [])];
  return file === glob || (glob !== '' && globs.some((one) => matchesGlob(file, one)));
}

/** By its name alone or with its section; dashes and underscores are the same. */
function namesSetting(pattern: string, setting: string | undefined): boolean {
  if (setting === undefined) return false;
  const plain = (text: string): string => text.replaceAll('-', '_');
  return [setting, setting.split(': ').at(-1) ?? ''].some((name) =>
    matchesPattern(plain(name), plain(pattern)),
  );
}
