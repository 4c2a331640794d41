import type { ParseProblem } from '../../../../core/product/parsed-setting.ts';

/** One command of a shell script. It may span several lines. */
export interface Statement {
  readonly line: number;
  readonly text: string;
  /** Undefined if the command is not an assignment, or if only a shell could compute the value. */
  readonly sets?: { readonly name: string; readonly value: string };
}

const QUOTED = String.raw`"(?:\\.|[^"\\])*"|'[^']*'|\\.`;
const STATEMENT = String.raw`((?:${QUOTED}|[^\n"'\\#]+|(?<=\S)#)*)(?:#[^\n]*)?(\n|$|)`;
const ASSIGNMENT = new RegExp(
  String.raw`^(?:export\s+)?(\w+)=((?:${QUOTED}|[^\s"'\\;])*)\s*;?$`,
  's',
);
const PART = new RegExp(`${QUOTED}|[^"'\\\\]+`, 'gs');
const COMPUTED = /`|\$\(|\$\{\w+[^\w}]/;

/**
 * Parses a shell file of variables without running it. Handles quotes, comments and references to
 * earlier variables.
 */
export function statementsIn(
  file: string,
  text: string,
  refuse: (why: ParseProblem) => void,
): readonly Statement[] {
  const variables = new Map<string, string>();
  const statements: Statement[] = [];
  let line = 1;
  for (const { 0: whole, 1: words = '', 2: end, index } of text.matchAll(
    new RegExp(STATEMENT, 'gs'),
  )) {
    if (end === '' && index + whole.length < text.length) {
      refuse({ file, line, why: 'an unterminated quote' });
      break;
    }
    const reported = words.trim();
    const [, name, written = ''] = ASSIGNMENT.exec(reported) ?? [];
    const value = plainValue(written, variables);
    if (name !== undefined && value !== undefined) {
      variables.set(name, value);
      statements.push({ line, text: reported, sets: { name, value } });
    } else if (reported !== '') statements.push({ line, text: reported });
    line += whole.split('\n').length - 1;
  }
  return statements;
}

/**
 * Limits far above real files. Variables that refer to each other could otherwise double a value
 * with every line.
 */
const LIMITS = { letters: 4_000, variables: 20 };

function plainValue(written: string, variables: ReadonlyMap<string, string>): string | undefined {
  if (COMPUTED.test(written) || written.split('$').length > LIMITS.variables) return undefined;
  const value = written.replace(PART, (part) => plain(part, variables));
  return value.length > LIMITS.letters ? undefined : value;
}

function plain(part: string, variables: ReadonlyMap<string, string>): string {
  if (part.startsWith("'")) return part.slice(1, -1);
  if (part.startsWith('\\')) return part.slice(1).replace('\n', '');
  const inner = part.startsWith('"') ? part.slice(1, -1) : part;
  return inner.replace(
    /\\\n|\\([$`"\\])|\$\{(\w+)\}|\$(\w+)/g,
    (_, sign, braced, bare) => sign ?? variables.get(braced ?? bare) ?? '',
  );
}
