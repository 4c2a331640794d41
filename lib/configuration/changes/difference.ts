import { dirname } from 'node:path';
import { shortLine } from '../../core/text/short-line.ts';
import { plural, shortList } from '../../core/text/wording.ts';
import type { Difference } from '../../core/user-files/difference.ts';
import type { KnownFile } from '../file-kinds.ts';

/** The reason of a `harmless` difference. */
export const HARMLESS = 'it only names a log or a pid file';

/**
 * Whether a setting is on its program's list of harmless settings, and its values differ only in
 * the path.
 */
export function isHarmless(
  { harmless = [] }: KnownFile,
  name: string,
  values: readonly (string | undefined)[],
): boolean {
  const options = new Set(values.map((value = '') => value.replace(/^\S*/, '')));
  const isAddedOrRemoved = values.includes(undefined);
  return harmless.some(
    (pattern) =>
      matchesPattern(name, pattern) &&
      (options.size === 1 || (pattern.includes('*') && isAddedOrRemoved)),
  );
}

/** The folder that a path setting needs on the user's machines. Undefined for a plain name, or a device. */
export function folderOfSetting(name: string, value = ''): string | undefined {
  const [, path] = /^["']?(?!\/dev\/)([^\s"']*\/[^\s"']*)/.exec(value) ?? [];
  return path && (/(dir|base)$/i.test(name) ? path : dirname(path));
}

/** Whether a text matches a pattern in which `*` matches any text. */
export const matchesPattern = (text: string, pattern: string): boolean =>
  new RegExp(`^${pattern.split('*').map(RegExp.escape).join('.*')}$`, 's').test(text);

/** `etc/mysql/my.cnf line 3: port: 3306 -> 3307`. */
export function describeDifference({ file, line, setting, change }: Difference): string {
  const place = line === undefined ? file : `${file} line ${line}`;
  const parts = [place, ...(setting === undefined ? [] : [setting]), change].join(': ');
  return shortLine(parts.replaceAll(/\p{Cc}/gu, ' '), 800);
}

/** More files than this with the same change and reason get one line on a terminal, and in a comment. */
const MOST_LISTED = 50;

/** The differences, with one in place of many files that differ in the same way. */
export function summarized(differences: readonly Difference[]): readonly Difference[] {
  const keyOf = (one: Difference): unknown =>
    (one.setting ?? one.line) === undefined
      ? [one.status, one.change, one.reason, one.next].join('\n')
      : one;
  const groups = Map.groupBy(differences, keyOf);
  return differences.flatMap((one) => {
    const all = groups.get(keyOf(one)) ?? [];
    if (all.length <= MOST_LISTED) return one;
    if (one !== all[0]) return [];
    const folders = new Set(all.map(({ file }) => /^(\.\.\/)*[^/]*\/?/.exec(file)?.[0] ?? file));
    const file = `${plural(all.length, 'file')} (${shortList([...folders])})`;
    return { ...one, file };
  });
}

/** One line with the status, the difference, the reason and the next step. */
export function differenceLine(difference: Difference): string {
  const { status, reason, next } = difference;
  const step = next === undefined ? '' : ` Next: ${next}.`;
  return `${status}: ${describeDifference(difference)} (${reason}).${step}`;
}
