import { existsSync, mkdirSync, readFileSync, rmSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { execa } from 'execa';
import { UsageError } from '../../lib/core/errors/errors.ts';
import { connectDocker, ping } from '../../lib/platforms/docker/api/client.ts';
import { resolveEndpoint } from '../../lib/platforms/docker/api/endpoint.ts';
import { engineOutOfReach, runBeside } from '../../lib/platforms/docker/beside/run.ts';
import { removeAbandonedRuns } from '../../lib/platforms/docker/cleanup/leftovers.ts';
import { type Deadline, deadlineFrom, timeoutOf } from './deadline.ts';
import { selectionFrom, USAGE } from './selection.ts';
import { beginShard } from './shard.ts';
import { type Step, stepsFor } from './steps.ts';
import { type Outcome, summarize } from './summary.ts';
import { type FileTime, RESULTS_FILE, type TestResult } from './test-result.ts';

const folder = join('reports', '.tests');

/** `npm test`, started in the root of the checkout. Returns whether everything passed. */
async function main(args: readonly string[]): Promise<boolean> {
  const selection = selectionFrom(args);
  const docker = await engineOutOfReach({ ...process.env });
  if (docker !== undefined) {
    const command = ['bin/test.js', ...args] as const;
    const shown = { progress: (line: string) => console.error(line), say: console.error };
    return (
      (await runBeside({
        docker,
        command,
        paths: [],
        reports: 'reports',
        hasOwnModules: true,
        ...shown,
      })) === 0
    );
  }
  const steps = stepsFor(selection);
  const deadline = deadlineFrom(process.env);
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder, { recursive: true });
  const finishShard = beginShard(selection, resolve(folder, 'runs'));
  const outcomes: Outcome[] = [];
  for (const step of steps) outcomes.push(await run(step, deadline));
  const { paragraphs, succeeded, ...results } = summarize(outcomes);
  finishShard?.(results);
  for (const paragraph of paragraphs) console.log(`\n${paragraph}`);
  return succeeded;
}

async function run(step: Step, deadline: Deadline | undefined): Promise<Outcome> {
  const { name, minutes, command, results } = step;
  const minutesLeft = ((deadline?.endsAt ?? Infinity) - Date.now()) / 60_000;
  const limit = `the deadline of ${deadline?.minutes} min (BLACKSTART_TEST_MINUTES)`;
  if (minutesLeft <= 0) return { step: name, broken: `not started before ${limit}`, tests: [] };
  console.log(`\n== ${name}`);
  const startedAt = performance.now();
  const file = join(folder, `${results}.jsonl`);
  const [program, ...args] = command;
  const { failed, timedOut, exitCode, shortMessage } = await execa(program, args, {
    stdio: 'inherit',
    env: { [RESULTS_FILE]: file },
    reject: false,
    timeout: timeoutOf(Math.min(minutes, minutesLeft)),
    killSignal: 'SIGKILL',
    killDescendants: true,
  });
  if (timedOut) await removeStoppedClusters();
  const stopped = minutesLeft < minutes ? `stopped at ${limit}` : `stopped after ${minutes} min`;
  const ended = exitCode === undefined ? shortMessage : `ended with ${exitCode}`;
  const broken = failed ? (timedOut ? stopped : ended) : undefined;
  const seconds = ((performance.now() - startedAt) / 1_000).toFixed(1);
  console.log(`== ${name}: ${seconds} s${broken === undefined ? '' : `, ${broken}`}`);
  return { step: name, broken, ...(results === undefined ? { tests: undefined } : read(file)) };
}

/** Killed workers leave their containers running. */
async function removeStoppedClusters(): Promise<void> {
  const docker = connectDocker(resolveEndpoint(process.env));
  if ((await ping(docker)).answers) await removeAbandonedRuns(docker, { kept: 'leave' });
}

function read(file: string): Pick<Outcome, 'tests' | 'times'> {
  if (!existsSync(file)) return { tests: [] };
  const lines = readFileSync(file, 'utf8').trimEnd().split('\n');
  const all = lines.map((line): TestResult | FileTime => JSON.parse(line));
  const results = all.filter((one) => 'id' in one);
  return {
    tests: [...new Map(results.map((result) => [result.id, result])).values()],
    times: all.filter((one) => 'seconds' in one),
  };
}

try {
  const args = process.argv.slice(2);
  if (args.includes('--help')) console.log(USAGE);
  else process.exitCode = (await main(args)) ? 0 : 1;
} catch (error) {
  if (!(error instanceof UsageError)) throw error;
  console.error(`npm test: ${error.message}\n  next: ${error.hint}`);
  process.exitCode = 64;
}
