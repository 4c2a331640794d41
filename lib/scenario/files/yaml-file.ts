import { dirname } from 'node:path';
import { readText } from '../../configuration/text/read.ts';
import { messageOf, UsageError } from '../../core/errors/errors.ts';
import { formatPath } from '../../core/schema/path.ts';
import { invisibleCharacters } from '../../core/text/invisible-characters.ts';
import { unmaskedPath } from '../../core/user-files/unmasked-copies.ts';
import { ownProductsHint } from './problems/own-products-hint.ts';
import type { Problem } from './problems/problem.ts';
import { type ParsedYaml, parseYaml } from './problems/yaml-positions.ts';

export interface KindOfFile {
  /** For messages: `a scenario file`. */
  readonly what: string;
  readonly hint: string;
}

export interface YamlFile {
  readonly value: unknown;
  /** The error for problems of the value, each with its line in the file. */
  readonly refuse: (problems: readonly Problem[], hint?: string) => UsageError;
}

/** @throws UsageError if the file cannot be read, or is neither YAML nor JSON */
export function readYamlFile(path: string, kind: KindOfFile): YamlFile {
  const text = read(path, kind);
  const parsed = parseYaml(text);
  // YAML forbids NUL, but the parser would accept it as an ordinary character.
  if (parsed.errors.length > 0 || text.includes('\0')) {
    throw refusal(path, [...parsed.errors, ...causesOf(text, parsed.errors)], kind.hint);
  }
  return {
    value: parsed.value,
    refuse: (problems, hint = kind.hint) => refused(path, problems, parsed, text, hint),
  };
}

function read(path: string, { what, hint }: KindOfFile): string {
  try {
    // Some editors end lines with CR alone. YAML allows that, but the parser does not.
    return readText(unmaskedPath(path)).replaceAll('\r', '\n');
  } catch (cause) {
    throw new UsageError(`${path}: expected ${what}: ${messageOf(cause)}`, {
      hint,
      cause,
    });
  }
}

/**
 * Reports invisible characters in indentation or on lines with a problem. Others may be intended.
 */
function causesOf(text: string, problems: readonly string[]): readonly string[] {
  const lines = new Set([
    ...nonBreakingSpaceLines(text),
    ...problems.map((one) => Number.parseInt(one, 10)),
  ]);
  return invisibleCharacters(text)
    .filter(({ line, character }) => lines.has(line) || character === '\0')
    .map(
      ({ line, column, what }) =>
        `${line}:${column}: expected a plain space or nothing, found ${what}`,
    );
}

/**
 * Builds the error: all problems in line order, then the invisible characters that may cause them.
 */
function refused(
  path: string,
  problems: readonly Problem[],
  parsed: ParsedYaml,
  text: string,
  hint: string,
): UsageError {
  const placed = problems
    .map((problem) => ({ ...parsed.placeOf(problem), problem }))
    .toSorted((one, other) => one.line - other.line || one.column - other.column)
    .map(({ line, column, problem: { path: where, message } }) => {
      const what = formatPath(where);
      return `${line}:${column}: ${what === '' ? '' : `${what}: `}${message}`;
    });
  const more = ownProductsHint(problems, dirname(path));
  return refusal(path, [...placed, ...causesOf(text, placed)], `${hint}${more}`);
}

const refusal = (path: string, problems: readonly string[], hint: string): UsageError =>
  new UsageError([...new Set(problems)].map((problem) => `${path}:${problem}`).join('\n'), {
    hint,
  });

/**
 * The numbers of lines, from 1, with a non-breaking space before a key, after it, or after its
 * separator. Editors show no difference, but parsers read it as a letter.
 */
const nonBreakingSpaceLines = (text: string): readonly number[] =>
  text
    .split('\n')
    .flatMap((line, index) =>
      /^[ \t]*(?:- )?(?:[\w.-]+[ \t]*[=:]?[ \t]*)?[\u00a0\u2007\u202f]/.test(line)
        ? [index + 1]
        : [],
    );
