import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { UsageError } from '../../lib/core/errors.ts';
import { closing, type Outcome } from './closing.ts';
import { type Deadline, deadlineFrom, timeoutOf } from './deadline.ts';
import { selectionFrom, USAGE } from './selection.ts';
import { type Step, stepsFor } from './steps.ts';
import { RESULTS_FILE, type TestResult } from './test-result.ts';

const folder = join('reports', '.tests');

/** `npm test`, started in the root of the checkout. Returns whether everything passed. */
function main(args: readonly string[]): boolean {
  const steps = stepsFor(selectionFrom(args));
  const deadline = deadlineFrom(process.env);
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder, { recursive: true });
  const { paragraphs, succeeded } = closing(steps.map((step) => run(step, deadline)));
  for (const paragraph of paragraphs) console.log(`\n${paragraph}`);
  return succeeded;
}

function run({ name, minutes, command, results }: Step, deadline: Deadline | undefined): Outcome {
  const minutesLeft = ((deadline?.endsAt ?? Infinity) - Date.now()) / 60_000;
  const limit = `the deadline of ${deadline?.minutes} min (BLACKSTART_TEST_MINUTES)`;
  if (minutesLeft <= 0) return { step: name, broken: `not started before ${limit}`, tests: [] };
  console.log(`\n== ${name}`);
  const startedAt = performance.now();
  const file = join(folder, `${results}.jsonl`);
  const [program, ...words] = command;
  const { status, signal, error } = spawnSync(program, words, {
    stdio: 'inherit',
    env: { ...process.env, [RESULTS_FILE]: file },
    timeout: timeoutOf(Math.min(minutes, minutesLeft)),
    killSignal: 'SIGKILL',
  });
  const stopped = minutesLeft < minutes ? `stopped at ${limit}` : `stopped after ${minutes} min`;
  const why = isTimeout(error) ? stopped : (error?.message ?? `ended with ${status ?? signal}`);
  const seconds = ((performance.now() - startedAt) / 1_000).toFixed(1);
  console.log(`== ${name}: ${seconds} s${status === 0 ? '' : `, ${why}`}`);
  return {
    step: name,
    broken: status === 0 ? undefined : why,
    tests: results === undefined ? undefined : read(file),
  };
}

const isTimeout = (error: NodeJS.ErrnoException | undefined): boolean =>
  error?.code === 'ETIMEDOUT';

function read(file: string): readonly TestResult[] {
  if (!existsSync(file)) return [];
  const lines = readFileSync(file, 'utf8').trimEnd().split('\n');
  const results = lines.map((line): TestResult => JSON.parse(line));
  return [...new Map(results.map((result) => [result.id, result])).values()];
}

try {
  const args = process.argv.slice(2);
  if (args.includes('--help')) console.log(USAGE);
  else process.exitCode = main(args) ? 0 : 1;
} catch (error) {
  if (!(error instanceof UsageError)) throw error;
  console.error(`npm test: ${error.message}\n  next: ${error.hint}`);
  process.exitCode = 64;
}
