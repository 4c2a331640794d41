import { dirname } from 'node:path';
import {
  type Document,
  isAlias,
  isMap,
  isNode,
  isScalar,
  isSeq,
  LineCounter,
  type Node,
  parseDocument,
} from 'yaml';
import { readText } from '../../clusters/config-files/read.ts';
import { messageOf, UsageError } from '../../core/errors/errors.ts';
import { formatPath, type Path } from '../../core/schema/path.ts';
import { invisibleCharacters } from '../../core/text/invisible-characters.ts';
import { unmaskedPath } from '../../core/user-files/unmasked-copies.ts';
import type { Problem } from './problems/problem.ts';
import { ownProductsHint } from './problems/problem.ts';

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
    return readText(unmaskedPath(path));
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

/** A position in a text. Line and column count from 1. */
interface Place {
  readonly line: number;
  readonly column: number;
}

/** Parsed YAML with the position of each part. */
interface ParsedYaml {
  readonly value: unknown;
  /** Syntax errors, as `line:column: message`. */
  readonly errors: readonly string[];
  /** The position of a value or key. For a missing one, the position of its parent. */
  placeOf(where: { readonly path: Path; readonly key?: string }): Place;
}

/** Parses YAML, and therefore also JSON, keeping the positions. */
function parseYaml(text: string): ParsedYaml {
  const counter = new LineCounter();
  const document = parseDocument(text, { lineCounter: counter, prettyErrors: false });
  const at = (offset: number): Place => {
    const { line, col } = counter.linePos(offset);
    return { line: Math.max(1, line), column: Math.max(1, col) };
  };
  const errors = document.errors.map(({ pos: [offset], message }) => {
    const { line, column } = at(offset);
    return `${line}:${column}: expected YAML or JSON: ${message}`;
  });
  const value = errors.length === 0 ? contentsOf(document) : undefined;
  if (value instanceof Error) errors.push(`1:1: expected YAML or JSON: ${value.message}`);
  return {
    value,
    errors,
    placeOf: ({ path, key }) =>
      at(offsetOf(document, key === undefined ? path : [...path, key], key)),
  };
}

/** Converts to plain data. Returns an error for aliases that expand excessively. */
function contentsOf(document: Document): unknown {
  try {
    return document.toJS();
  } catch (error) {
    return error instanceof ReferenceError ? error : new ReferenceError(String(error));
  }
}

/** The offset of a value, or of its nearest existing parent, or of `key` if it is given. */
function offsetOf(document: Document, path: Path, key: string | undefined): number {
  let node = document.contents as Node | null;
  let offset = node?.range?.[0] ?? 0;
  for (const [depth, part] of path.entries()) {
    const entry = entryOf(resolved(node, document), part);
    if (entry === undefined) return offset;
    const isMeant = key !== undefined && depth === path.length - 1;
    offset = (isMeant ? entry.keyAt : undefined) ?? entry.node?.range?.[0] ?? entry.keyAt ?? offset;
    node = entry.node;
  }
  return offset;
}

const resolved = (node: Node | null, document: Document): Node | null =>
  isAlias(node) ? (node.resolve(document) ?? null) : node;

interface Entry {
  readonly node: Node | null;
  readonly keyAt?: number | undefined;
}

function entryOf(node: Node | null, part: string | number): Entry | undefined {
  if (isSeq(node) && typeof part === 'number') {
    const item = node.items[part];
    return isNode(item) ? { node: item } : undefined;
  }
  if (!isMap(node)) return undefined;
  const pair = node.items.find(({ key }) => isScalar(key) && String(key.value) === String(part));
  if (pair === undefined) return undefined;
  const keyAt = isScalar(pair.key) ? pair.key.range?.[0] : undefined;
  return { node: isNode(pair.value) ? pair.value : null, keyAt };
}
