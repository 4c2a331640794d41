import { maskable, patternOf } from './masker.ts';
import { isDistinctive, MASK, withoutSecrets } from './secrets.ts';

// They belong to the process, because neither a file nor an uncaught exception says which project it came from.
const secrets = new Set<string>();
const names = new Set<string>();

/** Patterns for the known secrets. Each is undefined if there is nothing to find. */
export interface KnownSecrets {
  readonly all: RegExp | undefined;
  /** Without words and numbers, which a text may have for other reasons. */
  readonly distinctive: RegExp | undefined;
}

let patterns: KnownSecrets | undefined;

/**
 * Masks these values in every file of a report, and in every unexpected error, from now on.
 *
 * @param publicNames Names of machines, services and the like. A report must tell them apart, so no part of one is masked.
 */
export function addSecrets(values: readonly string[], publicNames: readonly string[] = []): void {
  const before = secrets.size + names.size;
  for (const value of maskable(values)) secrets.add(value);
  for (const name of publicNames) names.add(name);
  if (secrets.size + names.size > before) patterns = undefined;
}

export function knownSecrets(): KnownSecrets {
  if (patterns !== undefined) return patterns;
  const allNames = [process.cwd(), ...names].join('\0');
  const hidden = [...secrets].filter((secret) => !allNames.includes(secret));
  patterns = {
    all: patternOf(hidden),
    distinctive: patternOf(hidden.filter((one) => isDistinctive(one) && /\p{L}/u.test(one))),
  };
  return patterns;
}

/** Masks the known secrets in a text from a server or a user, and all that looks like a secret. */
export function withoutAnySecret(text: string): string {
  const { all } = knownSecrets();
  return withoutSecrets(all === undefined ? text : text.replace(all, MASK)).text;
}

/** For tests, which share a process. */
export function forgetSecrets(): void {
  secrets.clear();
  names.clear();
  patterns = undefined;
}
