import { dirname, resolve } from 'node:path';
import { nonBreakingSpaceLines } from '../config-files/non-breaking-spaces.ts';
import { readText } from '../config-files/read.ts';
import { messageOf, UsageError } from '../core/errors/errors.ts';
import type { Scenario } from '../core/model/scenario.ts';
import { relativeTo } from '../core/schema/folder.ts';
import { checkValidParts } from './problems/check-valid-parts.ts';
import { schemaProblems } from './problems/from-schema.ts';
import { invisibleCharacters } from './problems/invisible-characters.ts';
import { ownProductsHint } from './problems/own-products-hint.ts';
import { formatPath, type Problem } from './problems/problem.ts';
import { type ParsedYaml, parseYaml } from './problems/yaml-positions.ts';
import { scenarioOf } from './scenario-of.ts';
import { documentSchema } from './syntax/document.ts';

const hint =
  'docs/scenarios.md shows a complete file; docs/scenario.schema.json enables completion in editors.';

/**
 * Reads a scenario file in YAML or JSON. Folders in it are relative to the file.
 *
 * @throws UsageError with the file, line, value and expected value of each problem
 */
export function readScenario(path: string): Scenario {
  const text = read(path);
  const parsed = parseYaml(text);
  // YAML forbids NUL, but the parser would accept it as an ordinary character.
  if (parsed.errors.length > 0 || text.includes('\0')) {
    throw refusal(path, [...parsed.errors, ...causesOf(text, parsed.errors)]);
  }
  return relativeTo(dirname(resolve(path)), () => {
    const checked = documentSchema().safeParse(parsed.value);
    if (!checked.success) {
      const problems = schemaProblems(documentSchema(), parsed.value, checked.error.issues);
      throw refused(path, [...problems, ...checkValidParts(problems, parsed.value)], parsed, text);
    }
    const scenario = scenarioOf(checked.data);
    if ('name' in scenario) return { ...scenario, file: path };
    throw refused(path, scenario, parsed, text);
  });
}

function read(path: string): string {
  try {
    // Some editors end lines with CR alone. YAML allows that, but the parser does not.
    return readText(path).replaceAll('\r', '\n');
  } catch (cause) {
    throw new UsageError(`${path}: expected a scenario file: ${messageOf(cause)}`, {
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
    .filter(({ line, what }) => lines.has(line) || what.startsWith('a NUL'))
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
): UsageError {
  const placed = problems
    .map((problem) => ({ ...parsed.placeOf(problem), problem }))
    .toSorted((one, other) => one.line - other.line || one.column - other.column)
    .map(({ line, column, problem: { path: where, message } }) => {
      const what = formatPath(where);
      return `${line}:${column}: ${what === '' ? '' : `${what}: `}${message}`;
    });
  const more = ownProductsHint(problems, dirname(path));
  return refusal(path, [...placed, ...causesOf(text, placed)], more);
}

const refusal = (path: string, problems: readonly string[], more = ''): UsageError =>
  new UsageError([...new Set(problems)].map((problem) => `${path}:${problem}`).join('\n'), {
    hint: `${hint}${more}`,
  });
