import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import { temporaryFolder } from '../core/testing/temporary-folder.ts';
import type { Scenario } from '../model/scenario/scenario.ts';
import { inSeries, type Job, runMany } from './run-many.ts';
import { namedScenarios } from './selection/from-arguments.ts';

const [scenario] = (await namedScenarios(['galera-kill'], undefined)) as [Scenario];
const jobs: readonly Job[] = [1, 2, 3].map((seed) => ({ scenario, seed }));

/** Options with which each run is refused for its profile, and could not reach Docker either. */
function refused() {
  const reports = temporaryFolder();
  const env = { ...process.env, DOCKER_HOST: `unix://${reports}/docker.sock` };
  return { reports, env, profile: 'no-such-profile', signal: new AbortController().signal };
}

test('a job starts only when the caller asks for its outcome, and an error does not end the series', async () => {
  const log: string[] = [];
  const outcomes = runMany(jobs, {
    ...refused(),
    onStart: ({ seed }) => log.push(`start ${seed}`),
    show: () => ({ [Symbol.asyncDispose]: async () => void log.push('close') }),
  });
  for await (const outcome of outcomes) {
    expect(outcome).toMatchObject({ error: { code: 'USAGE' } });
    log.push(`outcome ${outcome.job.seed}`);
    if (outcome.job.seed === 2) break;
  }
  expect(log).toEqual(['start 1', 'close', 'outcome 1', 'start 2', 'close', 'outcome 2']);
});

test('after an interruption no job is saved or started, and each has its reason', async () => {
  const error = new Error('stopped');
  const path = join(temporaryFolder(), 'a.yaml');
  const outcomes = runMany(jobs, {
    ...refused(),
    signal: AbortSignal.abort(error),
    saveAs: () => ({ path }),
  });
  expect(await Array.fromAsync(outcomes)).toEqual(jobs.map((job) => ({ job, error })));
  expect(existsSync(path)).toBe(false);
});

test('children run at once up to their limit, and pass on their errors', {
  timeout: 120_000,
}, async () => {
  const folder = temporaryFolder();
  const log: string[] = [];
  const outcomes = runMany(jobs, {
    ...refused(),
    children: 2,
    saveAs: ({ seed }) => ({ path: join(folder, `${seed}.yaml`), remarks: [`Seed ${seed}.`] }),
    onStart: () => log.push('start'),
  });
  for await (const outcome of outcomes) {
    expect(outcome).toMatchObject({
      error: { code: 'USAGE', message: expect.stringContaining('no-such-profile') },
    });
    log.push('end');
  }
  expect(log).toEqual(['start', 'start', 'end', 'start', 'end', 'end']);
  expect(readFileSync(join(folder, '3.yaml'), 'utf8')).toMatch(/^# Seed 3\.\n/);
});

test('the runs of a series do not write to the step summary', ({ onTestFinished }) => {
  vi.stubEnv('GITHUB_STEP_SUMMARY', 'summary.md');
  onTestFinished(() => void vi.unstubAllEnvs());
  expect(inSeries('sweep').env).not.toHaveProperty('GITHUB_STEP_SUMMARY');
});

test('a job that fails after an interruption has its reason', async () => {
  const interruption = new AbortController();
  const error = new Error('stopped');
  const outcomes = runMany(jobs.slice(0, 1), {
    ...refused(),
    signal: interruption.signal,
    onStart: () => interruption.abort(error),
  });
  expect(await Array.fromAsync(outcomes)).toEqual([{ job: jobs[0], error }]);
});
