import { join } from 'node:path';
import type { z } from 'zod';
import { UsageError } from '../errors/errors.ts';
import { userLocationIn } from '../errors/stack-traces.ts';
import { packageFolder } from '../package-folder.ts';
import { isDurationAt } from './duration.ts';
import { formatPath, isPlain, leavesOf, type Path, valueAt } from './path.ts';

interface Call {
  /** For messages, such as `kill`. */
  readonly name: string;
  /** The function that the user's program has called. */
  readonly callee: (...given: never) => unknown;
  readonly schema: z.ZodType;
}

const HINT =
  'Node does not check types; `tsc` does (docs/guides/typescript.md). docs/reference/scenario-settings.md lists the settings.';

/**
 * Checks the options that a program gives to a function, because Node runs TypeScript without checking its
 * types. Other differences from the schema are allowed: a program can express more than a file.
 *
 * @throws UsageError if a required value is missing, or a duration is no number
 */
export function checkCall(given: unknown, { name, callee, schema }: Call): void {
  const frame = callerOf(callee);
  // `tsc` checks the built-in suites, and most commands load all of them.
  if (frame.includes(join(packageFolder, 'suites/'))) return;
  const place = userLocationIn(frame);
  const durations = leavesOf(given).filter(([path]) => isDurationAt(schema, path));
  const at = (path: Path): string => (path.length === 0 ? '' : `${formatPath(path)}: `);
  const problems = [
    ...(schema.safeParse(withoutUndefined(given)).error?.issues ?? []).flatMap((issue) => {
      const problem = problemOf(issue, given);
      return problem === undefined ? [] : `${at(issue.path as Path)}${problem}`;
    }),
    ...durations
      .filter(([, value]) => typeof value === 'string')
      .map(
        ([path, text]) =>
          `${at(path)}expected a number of ms, such as seconds(10), found '${text}'`,
      ),
  ];
  if (problems.length > 0) {
    const message = [place ?? [], name, problems.join('; ')].flat().join(': ');
    throw new UsageError(message, { hint: HINT });
  }
}

/** Drops the options that are `undefined`. A program may pass those, whereas a file omits them. */
function withoutUndefined(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(withoutUndefined);
  if (!isPlain(value)) return value;
  const given = Object.entries(value).filter(([, one]) => one !== undefined);
  return Object.fromEntries(given.map(([key, one]) => [key, withoutUndefined(one)]));
}

function problemOf(issue: z.core.$ZodIssue, given: unknown): string | undefined {
  const value = valueAt(given, issue.path as Path);
  if (issue.code === 'custom' && isPlain(value)) return issue.message;
  if (value === undefined) return 'expected this required value, found nothing';
  if (Number.isNaN(value)) return 'expected a number, found NaN';
  if (value === Number.POSITIVE_INFINITY) return undefined;
  if (issue.code !== 'invalid_type' || !['object', 'array', 'number'].includes(issue.expected))
    return undefined;
  return typeof value === 'function'
    ? 'expected the result of this function; add ()'
    : `expected ${issue.expected === 'number' ? 'a' : 'an'} ${issue.expected}, found ${JSON.stringify(value)}`;
}

/** The line of the stack that has the call. */
function callerOf(callee: Call['callee']): string {
  const trace = { stack: '' };
  const { stackTraceLimit } = Error;
  // The built-in suites make thousands of calls, and each further frame is formatted too.
  Error.stackTraceLimit = 1;
  Error.captureStackTrace(trace, callee);
  Error.stackTraceLimit = stackTraceLimit;
  return trace.stack.split('\n')[1] ?? '';
}
