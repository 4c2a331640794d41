import { describe, expect, test } from 'vitest';
import {
  GOOD,
  gateOf,
  type LiteralRun,
  literalRuns,
  planOf,
  recoversIn,
  times,
} from '../testing/literal-samples.ts';
import { figure, together } from '../testing/simulated-gate.ts';
import { judgeGate } from './judge.ts';

const plan = planOf({ a: 1 });
const slow = times(4, recoversIn(10_000));

test('a pass says which slowdown the samples rule out', () => {
  expect(gateOf(GOOD, GOOD).because).toMatch(/in 4 samples.*a slowdown of more than 20 ms$/);
});

test('four equal pairs pass, and three do not', () => {
  expect(gateOf(GOOD, GOOD)).toMatchObject({
    kind: 'pass',
    isSure: true,
    needs: [],
    pairs: 4,
    evidence: [],
    code: 'no-regression',
    comparisons: [{ verdict: 'no worse', interval: { atMost: 20 } }],
  });
  expect(gateOf(GOOD, GOOD.slice(1))).toMatchObject({
    kind: 'unknown',
    isSure: false,
    pairs: 3,
    evidence: [],
    needs: [{ scenario: 'a', fault: 0, takes: 'sample', isUrgent: false }],
    code: 'undecided',
    comparisons: [{ measure: { name: 'rto.all' }, verdict: 'open', pairs: 3 }],
  });
});

describe('a change that the runs do not cover', () => {
  const outOfSight = ['a difference is not judged'];

  test('does not pass, although its samples do', () => {
    expect(gateOf(GOOD, GOOD, { outOfSight })).toMatchObject({
      kind: 'unknown',
      isSure: true,
      code: 'not-covered',
      because: outOfSight[0],
    });
  });

  test('still fails for a regression', () => {
    expect(gateOf(GOOD, slow, { outOfSight }).kind).toBe('fail');
  });
});

test('a changed setting that was not in effect does not pass', () => {
  const changed = [{ where: 'db: sync', before: 'on', after: 'off' }];
  const reporting = (setting: string) => times(4, { notInEffect: [{ setting, effective: 'ON' }] });
  expect(gateOf(GOOD, reporting('db: sync'), { changed }).kind).toBe('unknown');
  expect(gateOf(GOOD, reporting('db: other'), { changed }).kind).toBe('pass');
});

describe('before the final read', () => {
  const running = (candidate: readonly LiteralRun[]) =>
    judgeGate({ plan, runs: [], live: literalRuns(GOOD, candidate).flatMap((one) => one.samples) });

  test('no pass is certain', () => {
    expect(running(GOOD)).toMatchObject({ kind: 'pass', isSure: false, needs: [] });
  });

  test('a failure is certain', () => {
    expect(running(slow)).toMatchObject({ kind: 'fail', isSure: true, evidence: [] });
  });
});

test('the samples of one fault or scenario show nothing about another', () => {
  const runs = literalRuns(GOOD, GOOD);
  const live = literalRuns(GOOD, GOOD).flatMap((one) => one.samples);
  expect(judgeGate({ plan: planOf({ a: 2 }), runs })).toMatchObject({
    kind: 'unknown',
    pairs: 0,
  });
  expect(judgeGate({ plan: planOf({ a: 1, b: 1 }), runs }).kind).toBe('unknown');
  expect(judgeGate({ plan: planOf({ a: 1, b: 0 }), runs }).kind).toBe('unknown');
  expect(judgeGate({ plan: planOf({ a: 1, b: 1 }), runs: [], live }).kind).toBe('unknown');
});

test('a loss in one scenario is not excused by the baseline of another', () => {
  const [kept, lost] = [
    times(4, figure('lost-writes', undefined, 0)),
    times(4, figure('lost-writes', undefined, 5)),
  ];
  const runs = [...literalRuns(kept, lost), ...literalRuns(lost, kept, 'b')];
  const { kind, evidence } = judgeGate({ plan: planOf({ a: 1, b: 1 }), runs });
  expect(kind).toBe('fail');
  expect(evidence.map(({ run }) => run)).toEqual(runs.slice(4, 8));
});

test('samples count in the order of their pairs, so quick ones that end first do not decide', () => {
  const timesMs = [9_000, 9_000, 5_000, 5_000, 5_000, 5_000];
  const ofRuns = (all: readonly number[]) =>
    all.map((ms) => figure('longest-outage', undefined, ms, 20_000));
  const ofSamples = literalRuns(
    times(6, {}),
    timesMs.map((ms) => recoversIn(ms)),
  ).toReversed();
  expect(judgeGate({ plan, runs: [], live: ofSamples.flatMap((one) => one.samples) }).kind).toBe(
    'unknown',
  );
  expect(
    judgeGate({ plan, runs: literalRuns(ofRuns(times(6, 5_000)), ofRuns(timesMs)).toReversed() }),
  ).toMatchObject({ kind: 'unknown', needs: [{ takes: 'new cluster' }] });
});

describe('figures share the allowed rate of false failures', () => {
  function pairsToFail(faults: number, atRisk?: number, names = ['rto.all']) {
    const sampling = planOf({ a: faults }).sampling.map((one) => ({
      ...one,
      faults: one.faults.map((fault) =>
        fault.index === atRisk ? { ...fault, risk: 'slower' as const } : fault,
      ),
    }));
    const runs = (ms: number) =>
      times(6, { sample: together(names.map((name) => figure(name, 0, ms, 20_000))) });
    return [4, 5, 6].find(
      (count) =>
        gateOf(runs(5_000).slice(-count), runs(10_000).slice(-count), { sampling, pairs: count })
          .kind === 'fail',
    );
  }

  test('so more faults and more figures need more samples', () => {
    expect([1, 2, 6, 7].map((faults) => pairsToFail(faults))).toEqual([4, 5, 5, 6]);
    expect(pairsToFail(1, undefined, ['rto.all', 'rto.redundancy'])).toBe(5);
  });

  test('and the fault at risk gets half of it', () => {
    expect([pairsToFail(1, 0), pairsToFail(7, 0)]).toEqual([4, 5]);
    expect([pairsToFail(4, 1), pairsToFail(5, 1)]).toEqual([5, 6]);
  });
});

test('a failure by a time also names lost writes and what stayed down', () => {
  const lost = (writes: number) => figure('lost-writes', undefined, writes);
  const worst = { ...recoversIn(10_000), ...lost(3), unrecovered: 'a/db is down' };
  const { because, next } = gateOf(times(4, lost(0)), slow.with(0, worst));
  expect(because.split('. ')).toEqual([
    expect.stringContaining('rises from 5.00 s (baseline) to 10.00 s (candidate)'),
    'Under the candidate, a/db is down',
    expect.stringMatching(
      /^Also seen, though the difference may be random: .* writes are lost in 1 of 1 runs/,
    ),
  ]);
  expect(next).toContain('inspect the runs that lost writes');
});

test('a certain failure needs no samples of other faults', () => {
  expect(gateOf(times(5, {}), times(5, recoversIn(10_000)), planOf({ a: 2 }))).toMatchObject({
    kind: 'fail',
    needs: [],
  });
});
