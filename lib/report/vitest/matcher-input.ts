import { UsageError } from '../../core/errors/errors.ts';
import { type AnyReport, fromPublicReport } from '../../core/verdict/public-report.ts';
import type { Report } from '../../core/verdict/report.ts';
import type { RunResult } from '../../run/run-scenario.ts';

/** The input of a matcher. */
export interface Judged {
  readonly report: Report;
  /** The path of the HTML report, if one was written. */
  readonly page: string | undefined;
}

/** Accepts the result of `runScenario` or `judgeFile`. Throws a UsageError for anything else. */
export function judgedFrom(received: unknown): Judged {
  if (isRunResult(received))
    return { report: fromPublicReport(received.report), page: received.files.html };
  if (isReport(received)) return { report: fromPublicReport(received), page: undefined };
  const found = received instanceof Promise ? 'a promise' : `a value of type ${typeof received}`;
  throw new UsageError(`expected a RunResult or a Report, found ${found}`, {
    hint: 'Pass the awaited result of runScenario or judgeFile: expect(await runScenario(...)).',
  });
}

function isRunResult(value: unknown): value is RunResult {
  return has(value, 'report') && has(value, 'files') && isReport(value.report);
}

function isReport(value: unknown): value is AnyReport {
  return has(value, 'history') && has(value, 'measurements') && has(value, 'verdict');
}

const has = <Key extends string>(value: unknown, key: Key): value is Record<Key, unknown> =>
  typeof value === 'object' && value !== null && key in value;
