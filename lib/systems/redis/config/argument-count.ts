import { directives } from './directives.ts';

/** A directive with its arguments. */
export interface Line {
  /** The canonical name. */
  readonly name: string;
  readonly written: string;
  readonly words: readonly string[];
}

/**
 * Why Redis rejects this number of arguments; undefined if it is valid or the directive is unknown.
 */
export function argumentCountError({ name, written, words }: Line): string | undefined {
  if (/[=:]/.test(written) || /^[=:]$/.test(words[0] ?? '')) {
    return 'expected only spaces between a name and its value';
  }
  const { count } = directives.get(name) ?? {};
  if (count === undefined) return undefined;
  const isRemarked = words.slice(1).some((word) => word.startsWith('#') && !HASH.test(word));
  if (fits(words.length, count) && !(isRemarked && /[*+]$/.test(count))) return undefined;
  const reported = `${written} takes ${formatted(count)}, found ${words.length}`;
  return isRemarked ? `a # after a value does not start a comment: ${reported}` : reported;
}

/** A user's password hash, as in ACL files. */
const HASH = /^#[0-9a-f]{64}$/;

const COUNT = /^(\d+)(?:-(\d+)|([*+]))?$/;

function fits(found: number, count: string): boolean {
  const [, least = '', most = least, sign] = COUNT.exec(count) ?? [];
  if (sign === '*') return found % Number(least) === 0;
  return found >= Number(least) && (sign === '+' || found <= Number(most));
}

function formatted(count: string): string {
  if (count === '2*') return 'pairs of arguments';
  if (count.endsWith('*')) return `arguments in groups of ${count.slice(0, -1)}`;
  if (count.endsWith('+')) return 'every word as a value';
  return count === '1' ? '1 argument' : `${count.replace('-', ' to ')} arguments`;
}
