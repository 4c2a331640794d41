import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { UsageError } from '../../lib/core/errors.ts';
import { closing, type Outcome } from './closing.ts';
import { type Limit, limitFrom, timeoutOf } from './limit.ts';
import { type Step, steps } from './steps.ts';
import { RESULTS_FILE, type TestResult } from './test-result.ts';
import { measuredDurations } from './usual-duration.ts';

/** Claims that take longer than expected may end this much after the limit; then they are stopped. */
const TOLERANCE_MINUTES = 5;

const folder = join('reports', '.tests');

/** Everything that CI holds against a change; from the root of the checkout. */
function main(): boolean {
  const limit = limitFrom(process.env);
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder, { recursive: true });
  const outcomes = steps.map((step) => take(step, limit));
  const durations = measuredDurations(outcomes.flatMap(({ tests }) => tests ?? []));
  writeFileSync(join(folder, 'durations.json'), `${JSON.stringify(durations, null, 2)}\n`);
  const { paragraphs, succeeded } = closing(outcomes);
  for (const paragraph of paragraphs) console.log(`\n${paragraph}`);
  return succeeded;
}

function take({ name, minutes, command, results }: Step, limit: Limit | undefined): Outcome {
  const startedAt = performance.now();
  const left = limit === undefined ? Infinity : (limit.endsAt - Date.now()) / 60_000;
  console.log(
    `\n== ${name}${limit === undefined ? '' : `, ${left.toFixed(0)} of ${limit.minutes} min left`}`,
  );
  const allowed = Math.min(minutes, left + TOLERANCE_MINUTES);
  const file = join(folder, `${results}.jsonl`);
  const [program, ...words] = command;
  const { status, error } = spawnSync(program, words, {
    stdio: 'inherit',
    env: { ...process.env, [RESULTS_FILE]: file },
    shell: process.platform === 'win32',
    timeout: timeoutOf(allowed),
    killSignal: 'SIGKILL',
  });
  const why = error === undefined ? `ended with ${status}` : stopped(error, allowed);
  const seconds = ((performance.now() - startedAt) / 1_000).toFixed(1);
  console.log(`== ${name}: ${seconds} s${status === 0 ? '' : `, ${why}`}`);
  return {
    step: name,
    broken: status === 0 ? undefined : why,
    tests: results === undefined ? undefined : read(file),
  };
}

const stopped = (error: NodeJS.ErrnoException, minutes: number): string =>
  error.code === 'ETIMEDOUT' ? `stopped after ${minutes.toFixed(1)} min` : error.message;

function read(file: string): readonly TestResult[] {
  if (!existsSync(file)) return [];
  const lines = readFileSync(file, 'utf8').trimEnd().split('\n');
  const results = lines.map((line): TestResult => JSON.parse(line));
  return [...new Map(results.map((result) => [result.id, result])).values()];
}

try {
  process.exitCode = main() ? 0 : 1;
} catch (error) {
  if (!(error instanceof UsageError)) throw error;
  console.error(`npm test: ${error.message}\n  next: ${error.hint}`);
  process.exitCode = 64;
}
