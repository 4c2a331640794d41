import {
  appendFileSync,
  mkdirSync,
  mkdtempSync,
  rmSync,
  symlinkSync,
  truncateSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { storedLine } from '../../history/history.ts';
import { measures } from '../../judge/measures/index.ts';
import { reportOf } from '../../judge/verdict/report.ts';
import { jsonReport } from '../../report/json.ts';
import { runInMemory } from '../../testing/simulated/run-in-memory.ts';
import { earlierRunsIn } from './earlier-runs.ts';

let reports: string;
beforeEach(() => {
  reports = mkdtempSync(join(tmpdir(), 'blackstart-test-'));
});
afterEach(() => rmSync(reports, { recursive: true }));

const { history } = await runInMemory();
const results = jsonReport(reportOf(history, measures));
const toy = { scenario: 'toy-kill', topology: 'toy' };

function runOf(name: string, changes: object = {}): void {
  mkdirSync(join(reports, name));
  const lines = [history.header, ...history.events].map(storedLine);
  writeFileSync(join(reports, name, 'history.jsonl'), lines.join('\n'));
  writeFileSync(join(reports, name, 'results.json'), JSON.stringify({ ...results, ...changes }));
}

test('an empty or missing reports folder gives no durations', () => {
  const nothing = { same: undefined, around: undefined };
  expect(earlierRunsIn(reports)(toy)).toEqual(nothing);
  expect(earlierRunsIn(join(reports, 'none'))(toy)).toEqual(nothing);
});

test('finds the duration of the same scenario, and the setup and final times of any run on that topology', () => {
  runOf('1', { durationMs: 5_000 });
  runOf('2', { durationMs: 9_000 });
  runOf('3', { durationMs: 7_000 });
  runOf('4', { scenario: 'other' });
  runOf('5', { topology: { name: 'other', machines: [] } });
  runOf('6', { verdict: 'error', durationMs: 1 });
  symlinkSync('4', join(reports, 'latest'));
  const phases = history.events.of('phase');
  const at = (name: string) => phases.find(({ phase }) => phase === name)?.t ?? Number.NaN;
  expect(earlierRunsIn(reports)(toy)).toEqual({
    same: { runs: 3, medianMs: 7_000 },
    around: {
      runs: 3,
      formMs: at('steady') - at('form'),
      finalMs: history.events.endMs - at('final'),
    },
  });
});

test('unreadable runs are ignored', () => {
  runOf('1');
  writeFileSync(join(reports, '1', 'results.json'), '{');
  runOf('2');
  writeFileSync(join(reports, '2', 'history.jsonl'), 'x');
  expect(earlierRunsIn(reports)(toy)).toMatchObject({ same: { runs: 1 }, around: undefined });
});

/** A folder whose results cannot be read without an error. */
const trap = (name: string): void => {
  mkdirSync(join(reports, name, 'results.json'), { recursive: true });
};

test('only the newest 100 runs and the newest 5 of the scenario are read', () => {
  trap('1000-toy-kill');
  for (let at = 1; at <= 5; at += 1) runOf(`${1_000 + at}-toy-kill`, { durationMs: at });
  trap('2000-other');
  for (let at = 1; at <= 100; at += 1) mkdirSync(join(reports, `${2_000 + at}-other`));
  expect(earlierRunsIn(reports)(toy)).toMatchObject({
    same: { runs: 5, medianMs: 3 },
    around: { runs: 3 },
  });
});

test('the folders of gates do not displace the newest runs', () => {
  runOf('1-other', { scenario: 'other' });
  for (let at = 1; at <= 100; at += 1) mkdirSync(join(reports, `gate-${at}`));
  expect(earlierRunsIn(reports)(toy)).toMatchObject({ around: { runs: 1 } });
});

test('a run is read once for all scenarios', () => {
  runOf('1');
  const findEarlier = earlierRunsIn(reports);
  const { around } = findEarlier(toy);
  rmSync(join(reports, '1'), { recursive: true });
  expect(around).toBeDefined();
  expect(findEarlier({ ...toy, scenario: 'other' })).toEqual({ same: undefined, around });
});

test('only the ends of a long history are read, however large its first and last phase are', () => {
  runOf('1');
  const path = join(reports, '1', 'history.jsonl');
  const phase = (name: string, t: number): string =>
    `\n${JSON.stringify({ t, type: 'phase', phase: name })}\n`;
  const logs = `${JSON.stringify({ type: 'log', text: phase('steady', 1) })}\n`.repeat(30_000);
  writeFileSync(path, phase('form', 10) + logs + phase('steady', 110));
  // A sparse file, larger than any string.
  truncateSync(path, 2 ** 33);
  appendFileSync(path, `${phase('final', 500)}${logs}{"t":530,"type":"end"}\n`);
  expect(earlierRunsIn(reports)(toy).around).toEqual({ runs: 1, formMs: 100, finalMs: 30 });
});
