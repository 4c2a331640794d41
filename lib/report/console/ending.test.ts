import { expect, test } from 'vitest';
import { nothingLost, rto } from '../../judge/measures/assertions.ts';
import { measures } from '../../judge/measures/index.ts';
import { type Report, reportOf } from '../../judge/verdict/report.ts';
import { runInMemory } from '../../testing/simulated/run-in-memory.ts';
import { toConsole } from '../document/console.ts';
import { type EndedRun, endedRunOf, ending } from './ending.ts';

const historyOf = async (options: Parameters<typeof runInMemory>[0]) =>
  (await runInMemory(options)).history;
const lossy = await historyOf({ dials: { replication: 'late' } });
const waivers = ['lost-writes', 'rpo'].map((measure) => ({ measure, reason: 'asynchronous' }));
const rate = { percent: 10, confidence: 0.95 };

const passing = reportOf(await historyOf({}), measures);
const slow = reportOf(await historyOf({ expect: [rto.all.atMost(1)] }), measures);
const waived = reportOf({ ...lossy, header: { ...lossy.header, waivers } }, measures);
const holding = reportOf(await historyOf({ expect: [{ ...nothingLost, rate }] }), measures);

let count = 0;
const ran = (scenario: string, report: Report, expectedToFail?: readonly string[]): EndedRun => ({
  ...endedRunOf(report, expectedToFail),
  scenario,
  setUp: scenario,
  run: `${count++}`,
});

const linesOf = (...runs: readonly EndedRun[]) => toConsole(ending(runs)).split('\n');

test('failures follow the passes and the known failures, and the verdict is the last line', () => {
  expect(
    linesOf(
      ran('slow', slow),
      ran('lossy', waived),
      ran('demo', slow, ['rto.all']),
      ran('quiet', passing),
    ),
  ).toEqual([
    '✓ pass     quiet',
    expect.stringMatching(/^✓ known {4}lossy: waived lost-writes: asynchronous/),
    `✕ known    demo: expected to fail: ${slow.verdict.because}`,
    `✕ fail     slow: ${slow.verdict.because}`,
    '✕ fail: of 4 scenarios, 1 failed (slow), 2 had a known failure, 1 passed',
  ]);
});

test('a failure on another measure than the expected one is not known', () => {
  expect(linesOf(ran('demo', slow, ['lost-writes']))[0]).toMatch(/^✕ fail +demo/);
});

test('a waived failure passes, and an expected one keeps its verdict', () => {
  expect(linesOf(ran('a', waived)).at(-1)).toMatch(/^✓ pass: /);
  expect(linesOf(ran('a', slow, ['rto.all'])).at(-1)).toMatch(/^✕ fail: /);
});

test('the trials of a scenario are one line, which a later pass does not hide', () => {
  expect(linesOf(ran('a', slow), ran('a', passing), ran('a', passing))).toEqual([
    `✕ fail     a: 1 of 3 trials, such as: ${slow.verdict.because}`,
    '✕ fail: of 1 scenario, 1 failed (a)',
  ]);
});

test('an error in one trial does not hide the failure of another', () => {
  const broken = { ...ran('a', passing), verdict: 'error', because: 'Docker died' } as const;
  expect(linesOf(ran('a', slow), broken)[0]).toMatch(/^✕ fail +a: .*rto\.all.*Docker died$/);
});

test('an assertion on a rate is judged over all trials', () => {
  const trials = (length: number) => Array.from({ length }, () => ran('a', holding));
  expect(linesOf(...trials(29)).at(-1)).toMatch(/^✓ pass: /);
  expect(linesOf(...trials(2))[0]).toMatch(/^\? unknown +a: .*27 more without a violation/);
});
