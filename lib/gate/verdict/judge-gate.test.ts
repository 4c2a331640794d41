import { describe, expect, test } from 'vitest';
import { type Random, seededRandom } from '../../core/random.ts';
import type { TrialFinding } from '../../statistics/trial-findings.ts';
import { type GatePlan, orderOf } from '../plan/plan.ts';
import type { GateTrial } from '../run/trial.ts';
import { fewRuns } from './few-runs.ts';
import { judgeGate } from './judge-gate.ts';
import { defaultMargin, withMargin } from './margin.ts';

const withScatter = { ...defaultMargin, scatter: true } as const;

const plan: GatePlan = { scenarios: ['a-blow'], pairs: 10, seed: 1, margin: defaultMargin };
const measure = { name: 'rto.all', unit: 'ms', kind: 'timing' } as const;

function time(workload: number, value: number): TrialFinding {
  const subject = { blow: 0, workload: `load-${workload}` };
  return {
    ...{ measure, subject, caution: '' },
    finding: { status: 'known', subject, evidence: [], note: '', value, resolution: 10 },
    span: { atLeast: value - 10, atMost: value + 10 },
  };
}

/** All runs of a gate whose candidate's times are drawn, and then changed. */
function gateOf(
  random: Random,
  {
    workloads,
    change,
    driftMs,
  }: {
    readonly workloads: number;
    readonly change: (time: number) => number;
    /** By how much each run takes longer than the one before, whatever it runs. */
    readonly driftMs: number;
  },
): readonly GateTrial[] {
  let runs = 0;
  return Array.from({ length: plan.pairs }, (_, pair) => pair).flatMap((pair) =>
    orderOf(pair).map((arm): GateTrial => {
      runs += 1;
      const findings = Array.from({ length: workloads }, (__, workload) => {
        const drawn = 5_000 + 1_500 * random.next();
        return time(workload, (arm === 'candidate' ? change(drawn) : drawn) + driftMs * runs);
      });
      return {
        ...{ scenario: 'a-blow', arm, pair, seed: 1, verdict: 'pass', because: '', steady: 'yes' },
        ...{ error: undefined, replay: '', findings },
        claims: findings.map(({ subject }) => ({
          ...{ measure, subject, atMost: 60_000, verdict: 'pass', because: '' },
        })),
      };
    }),
  );
}

const REPETITIONS = 300;

/** How often a gate says so. */
function share(kind: string, options: Parameters<typeof gateOf>[1]): number {
  const random = seededRandom(options.workloads, `gate ${kind} ${options.driftMs}`);
  const hits = Array.from({ length: REPETITIONS }, () => {
    const trials = gateOf(random, options);
    return judgeGate({ plan, trials, isOver: false }).kind === kind;
  });
  return hits.filter(Boolean).length / REPETITIONS;
}

const atMargin = (drawn: number) => withMargin(defaultMargin, drawn);
const same = (drawn: number) => drawn;

describe('simulated, over all that a gate compares', () => {
  test.each([1, 6])(
    'of %i times, each at the margin, it fails in less than 5 of 100',
    (workloads) => {
      expect(share('fail', { workloads, change: atMargin, driftMs: 0 })).toBeLessThan(0.05);
    },
  );

  test.each([1, 6])(
    'of %i times, each at the margin, it passes in less than 5 of 100',
    (workloads) => {
      expect(share('pass', { workloads, change: atMargin, driftMs: 0 })).toBeLessThan(0.05);
    },
  );

  test('a machine that becomes slower with every run makes neither more frequent', () => {
    const drifting = { workloads: 1, driftMs: 100 };
    expect(share('pass', { ...drifting, change: atMargin })).toBeLessThan(0.05);
    expect(share('fail', { ...drifting, change: atMargin })).toBeLessThan(0.05);
    expect(share('fail', { ...drifting, change: same })).toBe(0);
  });

  test('one of six that takes two seconds longer is enough', () => {
    const random = seededRandom(1, 'one of six');
    const trials = gateOf(random, { workloads: 6, change: same, driftMs: 0 }).map((trial) => ({
      ...trial,
      findings: trial.findings.map((found, index) =>
        trial.arm === 'candidate' && index === 3
          ? time(3, 2_000 + (found.span?.atLeast ?? 0))
          : found,
      ),
    }));
    const { kind, because } = judgeGate({ plan, trials, isOver: false });
    expect({ kind, because }).toEqual({
      kind: 'fail',
      because: expect.stringContaining('rto.all of load-3, blow 1 (a-blow) takes longer'),
    });
  });
});

test('a time that is only within the baseline’s scatter is named, and passes only where that is allowed', () => {
  const times = [9_000, 15_000, 11_000, 13_000];
  const trials = gateOf(seededRandom(1, 'scatter'), { workloads: 1, change: same, driftMs: 0 })
    .filter(({ pair }) => pair < times.length)
    .map((trial) => ({ ...trial, findings: [time(0, times[trial.pair] ?? 0)] }));
  expect(judgeGate({ plan, trials, isOver: false }).kind).toBe('unknown');
  expect(
    judgeGate({ plan: { ...plan, margin: withScatter }, trials, isOver: false }),
  ).toMatchObject({
    kind: 'pass',
    because: expect.stringContaining(
      'own scatter: rto.all of load-0, blow 1 (a-blow) with a scatter of 6.02 s',
    ),
  });
});

test('more pairs are counted from those of the scenario that is open', () => {
  const all = gateOf(seededRandom(1, 'more'), { workloads: 1, change: same, driftMs: 0 });
  const open = all.map((one) => ({
    ...one,
    findings: [time(0, one.arm === 'baseline' ? 5_000 : 5_500)],
  }));
  const sure = all
    .filter(({ pair }) => pair < 4)
    .map((one) => ({ ...one, scenario: 'sure', findings: [time(0, 5_000)] }));
  const both = { ...plan, scenarios: ['a-blow', 'sure'] };
  const { next } = judgeGate({ plan: both, trials: [...open, ...sure], isOver: true });
  expect(next).toContain('more runs will hardly tell');
});

describe('a time of which nothing is expected', () => {
  const judged = (baseline: number, candidate: number, pairs: number) => {
    const trials = gateOf(seededRandom(1, 'watched'), { workloads: 2, change: same, driftMs: 0 })
      .filter(({ pair }) => pair < pairs)
      .map((trial) => ({
        ...trial,
        claims: trial.claims.slice(0, 1),
        findings: [time(0, 5_000), time(1, trial.arm === 'candidate' ? candidate : baseline)],
      }));
    return judgeGate({ plan, trials, isOver: true });
  };

  test('keeps a candidate from passing where it was longer in every run', () => {
    expect(judged(7_500, 62_000, 4)).toMatchObject({
      kind: 'unknown',
      because: expect.stringContaining("can't tell whether rto.all of load-1"),
    });
    expect(judged(7_500, 62_000, 10).kind).toBe('fail');
  });

  test('is named where it is not shown to be no worse', () => {
    expect(judged(5_000, 5_500, 10)).toMatchObject({
      kind: 'pass',
      because: expect.stringContaining(
        'not shown to be no worse, and not expected to be: rto.all of load-1',
      ),
    });
    expect(judged(5_000, 5_000, 10).because).toContain('no recovery time is worse');
  });
});

test.each([
  [4, 'Run more pairs than 4'],
  [10, 'more runs will hardly tell'],
])('a difference at the margin in %i pairs: %s', (pairs, words) => {
  const steady = { ...seededRandom(1, 'steady'), next: () => 0 };
  const all = gateOf(steady, { workloads: 1, change: (ms) => ms + 500, driftMs: 0 });
  const trials = all.filter(({ pair }) => pair < pairs);
  expect(judgeGate({ plan, trials, isOver: true }).next).toContain(words);
});

describe('a bound that lies in the midst of the baseline’s own times', () => {
  const BOUND_MS = 5_750;
  const bounded = (trial: GateTrial): GateTrial => {
    const verdict = (trial.findings[0]?.span?.atLeast ?? 0) > BOUND_MS ? 'fail' : 'pass';
    return { ...trial, claims: trial.claims.map((one) => ({ ...one, atMost: BOUND_MS, verdict })) };
  };
  /** After how many runs single ones fail each gate, which asks after every one; 0 where they never do. */
  const failedAfter = (change: typeof same) => {
    const random = seededRandom(1, 'bound');
    return Array.from({ length: 100 }, () => {
      const trials = gateOf(random, { workloads: 1, change, driftMs: 0 }).map(bounded);
      return 1 + trials.findIndex((_, run) => fewRuns(trials.slice(0, run + 1)));
    });
  };

  test('fails a candidate that is the same in less than 5 of 100', () => {
    expect(failedAfter(same).filter((runs) => runs > 0).length).toBeLessThan(5);
  });

  test('fails one that is far beyond it after four pairs, if the baseline has kept it', () => {
    const far = failedAfter((drawn) => drawn * 3);
    const random = seededRandom(1, 'bound');
    const hasKept = far.map(() =>
      gateOf(random, { workloads: 1, change: same, driftMs: 0 })
        .map(bounded)
        .filter(({ arm, pair }) => arm === 'baseline' && pair < 4)
        .every(({ claims }) => claims[0]?.verdict === 'pass'),
    );
    expect(hasKept).toContain(true);
    expect(far.map((runs) => runs === 8)).toEqual(hasKept);
  });

  test('fails one that is far beyond it in every gate, with the comparison of times', () => {
    const random = seededRandom(1, 'bound');
    for (let gate = 0; gate < 20; gate += 1) {
      const trials = gateOf(random, { workloads: 1, change: (ms) => ms * 3, driftMs: 0 });
      expect(judgeGate({ plan, trials: trials.map(bounded), isOver: false }).kind).toBe('fail');
    }
  });
});
