import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { measures } from '../../judge/measures/index.ts';
import { reportOf } from '../../judge/verdict/report.ts';
import { resultsSchema } from '../../report/results-schema.ts';
import { runInMemory } from '../../testing/simulated/run-in-memory.ts';
import { announceRun } from './announce.ts';
import { type ReportFiles, reportFiles, writeReportFiles } from './write.ts';

const home = mkdtempSync(join(tmpdir(), 'blackstart-test-'));
const folder = mkdtempSync(join(home, 'run-'));
let files: ReportFiles;

beforeAll(async () => {
  const { history } = await runInMemory();
  writeReportFiles(reportOf(history, measures), folder);
  files = reportFiles(folder);
});
afterAll(() => rmSync(home, { recursive: true }));

const never = (words: string) => {
  throw new Error(words);
};

test('a run writes one file for each report format', () => {
  expect(Object.values(files).map((file) => basename(file))).toEqual([
    'report.html',
    'results.json',
    'junit.xml',
    'summary.md',
    'metrics.prom',
  ]);
  expect(resultsSchema.parse(JSON.parse(readFileSync(files.json, 'utf8'))).verdict).toBe('pass');
});

test('the summary is added to that of the job, and the folder to the list of runs', () => {
  const summary = join(home, 'summary.md');
  const list = join(home, 'list');
  writeFileSync(summary, 'of a step before\n');
  const env = { GITHUB_STEP_SUMMARY: summary, BLACKSTART_RUN_LIST: list };
  announceRun({ folder, files }, { env, progress: never });
  announceRun({ folder, files }, { env, progress: never });
  const words = readFileSync(summary, 'utf8');
  expect(words).toMatch(/^of a step before\n### ✓ pass: /);
  expect(words.match(/^### /gm)).toHaveLength(2);
  expect(readFileSync(list, 'utf8')).toBe(`${folder}\n${folder}\n`);
});

test('nothing is written if the variables are not set', () => {
  announceRun({ folder, files }, { env: { GITHUB_STEP_SUMMARY: '' }, progress: never });
});

test('a file that cannot be written is reported, and has no other effect', () => {
  const output: string[] = [];
  const list = join(home, 'other-list');
  const env = { GITHUB_STEP_SUMMARY: join(home, 'nowhere', 'x'), BLACKSTART_RUN_LIST: list };
  announceRun({ folder, files }, { env, progress: (words) => output.push(words) });
  expect(output).toEqual([expect.stringMatching(/^GITHUB_STEP_SUMMARY: expected .*ENOENT/)]);
  expect(readFileSync(list, 'utf8')).toBe(`${folder}\n`);
});
