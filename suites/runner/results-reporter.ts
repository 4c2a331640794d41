import { appendFileSync } from 'node:fs';
import type { Reporter, SerializedError, TestCase, TestModule } from 'vitest/node';
import { type FileTime, RESULTS_FILE, type TestResult } from './test-result.ts';

/** For `npm test`: writes the result of each test to a file as soon as it ends. */
// biome-ignore lint/style/noDefaultExport: vitest loads a reporter from the default export
export default class ResultsReporter implements Reporter {
  onTestModuleCollected(module: TestModule): void {
    for (const test of module.children.allTests()) {
      keep({ ...named(test), state: 'unfinished', errors: [] });
    }
  }

  onTestCaseResult(test: TestCase): void {
    const result = test.result();
    if (result.state === 'pending') return;
    keep({
      ...named(test),
      state: result.state,
      note: result.state === 'skipped' ? result.note : undefined,
      outcome: test.meta().outcome,
      errors: (result.errors ?? []).map(formatError),
    });
  }

  onTestModuleEnd(module: TestModule): void {
    const { collectDuration, duration } = module.diagnostic();
    const seconds = Math.round((collectDuration + duration) / 1_000);
    keep({ file: module.relativeModuleId, seconds });
    // Errors outside of tests: a file that does not load, a hook of several tests.
    const errors = [module, ...module.children.allSuites()].flatMap((suite) => suite.errors());
    if (errors.length > 0) keep(failure(module.relativeModuleId, errors));
  }

  onTestRunEnd(_: readonly TestModule[], unhandled: readonly SerializedError[]): void {
    if (unhandled.length > 0) keep(failure('errors that no test caught', unhandled));
  }
}

const named = ({ id, module, fullName }: TestCase) => ({
  id,
  file: module.relativeModuleId,
  test: fullName,
});

const failure = (file: string, errors: readonly SerializedError[]): TestResult => ({
  id: file,
  file,
  test: 'outside of its tests',
  state: 'failed',
  errors: errors.map(formatError),
});

function formatError({ message, stack = '', cause, hint }: SerializedError): string {
  const thrown = stack.includes(message) ? stack : `${message}\n${stack}`;
  const text = typeof hint === 'string' ? `${thrown}\n${hint}` : thrown;
  return cause === undefined ? text : `${text}\ncaused by ${formatError(cause)}`;
}

function keep(result: TestResult | FileTime): void {
  const file = process.env[RESULTS_FILE];
  if (file !== undefined) appendFileSync(file, `${JSON.stringify(result)}\n`);
}
