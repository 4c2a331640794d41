import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'yaml';

/** An entry of known-differences.yaml. */
interface KnownDifference {
  readonly topic: string;
  readonly what: string;
  readonly why: string;
  readonly lines?: readonly string[];
}

const known = (): readonly KnownDifference[] =>
  parse(readFileSync(join(import.meta.dirname, 'known-differences.yaml'), 'utf8'));

const patterns = (): readonly RegExp[] =>
  known().flatMap(({ lines = [] }) => lines.map((line) => new RegExp(`^(?:${line})$`)));

/** The lines of `differencesOf` that the list does not explain. */
export function unlisted(differences: readonly string[]): readonly string[] {
  const all = patterns();
  return differences.filter((line) => !all.some((pattern) => pattern.test(line)));
}

export const unusedPatterns = (differences: readonly string[]): readonly RegExp[] =>
  patterns().filter((pattern) => !differences.some((line) => pattern.test(line)));

/** The list as the manual shows it. */
export const differencesTable = (): string =>
  [
    '| | in a machine | why |',
    '| --- | --- | --- |',
    ...known().map(({ topic, what, why }) => `| ${topic} | ${what} | ${why} |`),
  ].join('\n');
