import { shortLine } from '../../core/text/short-line.ts';
import type { KnownFile } from '../file-kinds.ts';

/**
 * How a difference is judged. Only `not judged` keeps a gate from passing. A `shared` input of a
 * Compose project may hide a difference, and keeps it from passing without a run.
 */
export type DifferenceStatus =
  | 'same meaning'
  | 'harmless'
  | 'exercised'
  | 'accepted'
  | 'shared'
  | 'not judged';

/** One difference between the user's files and the baseline, or between those files and a run. */
export interface Difference {
  /** The path below the folder that the user gave. */
  readonly file: string;
  readonly line?: number;
  /** The setting with its section, as `listen web: bind`. Undefined if it concerns the whole file. */
  readonly setting?: string;
  /** What differs, without secrets: `151 -> 500`, `added`. */
  readonly change: string;
  readonly status: DifferenceStatus;
  /** Why it has this status. */
  readonly reason: string;
  /** What the user can do, if there is something to do. */
  readonly next?: string;
}

/** The reason of a `harmless` difference. */
export const HARMLESS = 'the path of a log or a pid file cannot affect service';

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

/** Whether a text matches a pattern in which `*` matches any text. */
export const matchesPattern = (text: string, pattern: string): boolean =>
  new RegExp(`^${pattern.split('*').map(RegExp.escape).join('.*')}$`, 's').test(text);

/** `etc/mysql/my.cnf line 3: port: 3306 -> 3307`. */
export function describeDifference({ file, line, setting, change }: Difference): string {
  const place = line === undefined ? file : `${file} line ${line}`;
  const parts = [place, ...(setting === undefined ? [] : [setting]), change].join(': ');
  return shortLine(parts.replaceAll(/\p{Cc}/gu, ' '), 800);
}

/** One line with the status, the difference, the reason and the next step. */
export function differenceLine(difference: Difference): string {
  const { status, reason, next } = difference;
  const step = next === undefined ? '' : ` Next: ${next}.`;
  return `${status}: ${describeDifference(difference)} (${reason}).${step}`;
}
