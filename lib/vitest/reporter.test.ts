import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { measures } from '../judge/measures/index.ts';
import { reportOf } from '../judge/verdict/report.ts';
import { announceRun, RUN_LIST } from '../run/store/announce.ts';
import { reportFiles, writeReportFiles } from '../run/store/write.ts';
import { runInMemory } from '../testing/simulated/run-in-memory.ts';
import { BlackstartReporter } from './reporter.ts';

let home = '';
const output: string[] = [];
beforeEach(() => {
  home = mkdtempSync(join(tmpdir(), 'blackstart-test-'));
  output.length = 0;
  vi.stubEnv(RUN_LIST, join(home, 'list'));
  vi.spyOn(console, 'log').mockImplementation((words: string) => void output.push(words));
});
afterEach(() => {
  vi.unstubAllEnvs();
  vi.restoreAllMocks();
  rmSync(home, { recursive: true });
});

async function run(electionMs: number): Promise<void> {
  const folder = mkdtempSync(join(home, 'run-'));
  const { history } = await runInMemory({ dials: { electionMs } });
  writeReportFiles(reportOf(history, measures), folder);
  const files = reportFiles(folder);
  announceRun({ folder, files }, { env: process.env, progress: () => undefined });
}

test('prints the matrix of only the runs from this test run', async () => {
  await run(500);
  const reporter = new BlackstartReporter();
  reporter.onInit();
  reporter.onTestRunStart();
  await run(4_000);
  reporter.onTestRunEnd();
  expect(output).toEqual([expect.stringMatching(/✕ 1 fail +│ toy-kill[\s\S]*1 run: ✕ 1 fail/)]);
});

test('prints nothing if there were no runs', () => {
  const reporter = new BlackstartReporter();
  reporter.onInit();
  reporter.onTestRunStart();
  reporter.onTestRunEnd();
  expect(output).toEqual([]);
});
