import { describe, expect, test } from 'vitest';
import { seededRandom } from '../../core/async/random.ts';
import { HarnessError } from '../../core/errors/errors.ts';
import { seconds } from '../../core/text/duration.ts';
import { virtualClock } from '../../testing/simulated/virtual-clock.ts';
import { expectedMs } from '../plan/expected-time.ts';
import type { GatePlan } from '../plan/plan.ts';
import { DEFAULT_BUDGET_MS, UNLIMITED_PAIRS } from '../plan/plan.ts';
import { formatArm } from '../report/format.ts';
import { showProgress } from '../report/progress.ts';
import { CONFINED, NO_PDU } from '../testing/literal-samples.ts';
import {
  type Cost,
  figure,
  rehearsed,
  type SimulatedFault,
  type Simulation,
  simulatedPlan,
  simulatedRehearsal,
  simulatedRuns,
} from '../testing/simulated-gate.ts';
import type { GateRun } from '../verdict/gate-run.ts';
import { judgeGate } from '../verdict/judge.ts';
import type { Sample } from '../verdict/outcome.ts';
import { type RunGateOptions, runGate } from './run-gate.ts';

const MINUTE_MS = 60_000;

async function gate(
  simulation: Simulation,
  changes: Partial<GatePlan> = {},
  options: Partial<RunGateOptions> = {},
) {
  const clock = virtualClock();
  const plan = simulatedPlan(simulation, changes);
  const order: Sample[] = [];
  const runner = simulatedRuns(simulation, clock);
  const onSample = (sample: Sample) => order.push(sample);
  const result = await clock.run(() => runGate({ plan, clock, runner, onSample, ...options }));
  const samplesOf = (arm: string, scenario = 'a') =>
    (simulation.scenarios[scenario] ?? []).map(
      (_, fault) =>
        order.filter((one) => one.arm === arm && one.scenario === scenario && one.fault === fault)
          .length,
    );
  return { ...result, order, samplesOf, tookMs: clock.now() };
}

/** A failover of 6 s with a limit of 20 s, and what differs under the candidate. */
const failover = (
  candidate: Partial<Cost> = {},
  more: Partial<SimulatedFault> = {},
): SimulatedFault => ({
  limitMs: seconds(20),
  costs: ({ arm }) => ({
    rtoMs: 6_000,
    redundancyMs: 7_000,
    ...(arm === 'candidate' && candidate),
  }),
  ...more,
});
const watched = (candidate: Partial<Cost> = {}) => failover(candidate, { limitMs: undefined });

function noisy(spreadMs: number): SimulatedFault {
  const { next } = seededRandom(1, 'noisy');
  return failover({}, { costs: () => ({ rtoMs: 5_000 + spreadMs * next() }) });
}

test.for<readonly [Partial<Cost>, RegExp]>([
  [{}, /^pass/],
  [{ rtoMs: 15_000 }, /^unknown: .*rises.*but there is no PDU$/],
  [{ rtoMs: 60_000, notRecovered: 'unclean' }, /^unknown: .*but there is no PDU$/],
  [{ rtoMs: 60_000, notRecovered: 'unclean', lost: 9 }, /^fail: .*writes are lost/],
  [{ lost: 9, gaps: [CONFINED] }, /^unknown: .*but it was confined$/],
])('a fence device that cannot work in a run explains downtime: %j', async ([cost, words]) => {
  const a = [failover({ gaps: [NO_PDU], ...cost })];
  const { judgement, samplesOf } = await gate({ scenarios: { a } });
  expect(`${judgement.kind}: ${judgement.because}`).toMatch(words);
  expect(samplesOf('candidate')[0]).toBeLessThan(7);
});

describe('a harmless change', () => {
  test('passes on one pair of clusters: four samples of a time with a limit, three of any other', async () => {
    const { judgement, runs, samplesOf, endedBy } = await gate({
      scenarios: { a: [failover(), watched()] },
    });
    expect([judgement.kind, endedBy, runs.length]).toEqual(['pass', 'sure', 2]);
    expect([samplesOf('baseline'), samplesOf('candidate')]).toEqual([
      [4, 3],
      [4, 3],
    ]);
    expect(judgement.because).toBe(
      'no regression in 7 samples. For every recovery time with a limit, the samples rule out a slowdown of more than 20 ms; a regression is not ruled out for 2 without a limit',
    );
  });

  test('repeats only the undecided fault', async () => {
    const varied: SimulatedFault['costs'] = ({ pair }) => ({ rtoMs: 5_000 + 3_000 * (pair % 2) });
    const { judgement, samplesOf, runs } = await gate({
      scenarios: { a: [failover(), failover({}, { costs: varied }), watched()], b: [failover()] },
    });
    const [quiet, open = 0, other] = samplesOf('candidate');
    expect([judgement.kind, quiet, other, samplesOf('candidate', 'b')]).toEqual([
      'pass',
      4,
      3,
      [4],
    ]);
    expect(open).toBeGreaterThan(4);
    expect(runs).toHaveLength(4);
  });

  test('passes if it is slower by less than the margin', async () => {
    const { judgement } = await gate({ scenarios: { a: [failover({ rtoMs: 7_000 })] } });
    expect(judgement.kind).toBe('pass');
    expect(judgement.because).toContain('a slowdown of more than 1.02 s');
  });

  test('passes on a host with room for one cluster, with the arms running one after the other', async () => {
    const reported: string[] = [];
    const { judgement, order, runs } = await gate(
      { scenarios: { a: [failover()] }, room: 'for one' },
      {},
      { onInTurn: (scenario) => reported.push(scenario) },
    );
    expect(reported).toEqual(['a']);
    expect([judgement.kind, runs.length]).toEqual(['pass', 2]);
    expect(order.map(({ arm }) => arm[0]).join('')).toBe('bbbbbbcccc');
  });

  test('passes with --trials 3, and not with fewer', async () => {
    const scenarios = { a: [failover()] };
    expect((await gate({ scenarios }, { pairs: 3 })).judgement.kind).toBe('pass');
    const { judgement, endedBy } = await gate({ scenarios }, { pairs: 2 });
    expect([judgement.kind, endedBy]).toEqual(['unknown', 'pairs']);
    expect(judgement.because).toContain('2 pairs of samples cannot determine whether rto.all');
    expect(judgement.next).toBe('About 4 pairs would be enough: --trials 4.');
  });

  test('is not held back by a time of the baseline that a slow host has blurred', async () => {
    const costs: SimulatedFault['costs'] = ({ arm, pair }) =>
      arm === 'baseline' ? { rtoMs: 900, isImprecise: pair === 1 } : { rtoMs: 1_200 };
    const { judgement, samplesOf } = await gate({ scenarios: { a: [failover({}, { costs })] } });
    expect([judgement.kind, samplesOf('candidate')]).toEqual(['pass', [5]]);
  });

  test('gets all samples if the caller wants more than a verdict', async () => {
    const more = await gate(
      { scenarios: { a: [failover()] } },
      { pairs: 7 },
      { goesOn: () => true },
    );
    expect([more.judgement.kind, more.samplesOf('candidate')]).toEqual(['pass', [7]]);
  });

  test('passes with one outlier beyond the limit, after six samples', async () => {
    const costs: SimulatedFault['costs'] = ({ arm, pair }) => ({
      rtoMs: arm === 'candidate' && pair === 1 ? 26_000 : 6_000,
    });
    const { judgement, samplesOf } = await gate({ scenarios: { a: [failover({}, { costs })] } });
    expect(judgement.kind).toBe('pass');
    expect(samplesOf('candidate')).toEqual([6]);
  });
});

describe('a harmful change', () => {
  const others = [failover(), failover(), watched(), watched(), watched()];

  test('whose recovery went from 7 s to 62 s fails after two samples', async () => {
    const slow = failover({ redundancyMs: 62_000 });
    const { judgement, samplesOf, tookMs } = await gate({ scenarios: { a: [slow, ...others] } });
    expect(judgement).toMatchObject({
      kind: 'fail',
      because:
        'regression: rto.redundancy of set, fault 1 (a, fault 1) rises from 7.00 s (baseline) to 62.00 s (candidate), which is more than the margin allows',
    });
    expect(samplesOf('candidate')).toEqual([2, 0, 0, 0, 0, 0]);
    expect(tookMs).toBeLessThan(3 * MINUTE_MS);
  });

  test('whose RTO is doubled fails within 3 minutes, as the fault at risk is sampled first', async () => {
    const doubled = failover({ rtoMs: 12_000 }, { risk: 'slower' });
    const { judgement, order, tookMs } = await gate({ scenarios: { a: [...others, doubled] } });
    expect(judgement.kind).toBe('fail');
    expect(new Set(order.map(({ fault }) => fault))).toEqual(new Set([5]));
    expect(tookMs).toBeLessThan(3 * MINUTE_MS);
  });

  test('fails on the first pair of clusters, also if the arms take turns', async () => {
    const doubled = failover({ rtoMs: 12_000 }, { risk: 'slower' });
    const { judgement, samplesOf } = await gate({
      scenarios: { a: [...others, doubled] },
      room: 'for one',
    });
    expect([judgement.kind, samplesOf('baseline')]).toEqual(['fail', [0, 0, 0, 0, 0, 7]]);
  });

  test.each([failover, watched])(
    'fails although no prediction points to its fault',
    async (make) => {
      const scenarios = {
        a: [failover()],
        b: [...others, make({ rtoMs: 12_000 })],
        c: [failover()],
      };
      const { judgement, samplesOf } = await gate({ scenarios });
      expect(judgement.because).toMatch(
        /^regression: rto.all of set, fault 6 \(b, fault 6\) rises/,
      );
      expect([judgement.kind, samplesOf('candidate', 'c')]).toEqual(['fail', [0]]);
    },
  );

  test('does not pass because a slow host has blurred most of its slower samples', async () => {
    const costs: SimulatedFault['costs'] = ({ arm, pair }) =>
      arm === 'baseline' ? { rtoMs: 6_000 } : { rtoMs: 12_000, isImprecise: pair < 3 };
    const { judgement } = await gate({ scenarios: { a: [{ costs }] } });
    expect(judgement.kind).toBe('fail');
  });

  test('that exceeds a limit by less than the margin fails by that limit', async () => {
    const { judgement } = await gate({
      scenarios: { a: [failover({ rtoMs: 7_000 }, { limitMs: 6_500 })] },
    });
    expect(judgement.because).toContain(
      'a, fault 1: an assertion fails in 4 of 4 samples of the candidate, and in 0 of 4 of the baseline',
    );
    expect(judgement.evidence.map(({ run }) => run.arm)).toEqual(['candidate']);
  });

  test('that is predicted to lose writes has that fault checked first, and fails within 3 minutes', async () => {
    const lossy = { ...watched({ lost: 30 }), risk: 'loss' } as const;
    const { judgement, samplesOf, tookMs } = await gate({ scenarios: { a: [...others, lossy] } });
    expect(judgement.because).toBe(
      'a, fault 6: set, fault 6: acknowledged writes are lost in 4 of 4 samples of the candidate, and in 0 of 4 of the baseline: 30 in the first',
    );
    expect(samplesOf('candidate')).toEqual([0, 0, 0, 0, 0, 4]);
    expect(tookMs).toBeLessThan(3 * MINUTE_MS);
  });

  test('that loses writes unexpectedly has only that fault repeated after the final read', async () => {
    const { judgement, samplesOf } = await gate({
      scenarios: { a: [failover(), watched({ lost: 1 })] },
    });
    expect([judgement.kind, samplesOf('candidate')]).toEqual(['fail', [4, 7]]);
  });

  test.each([{ redundancyMs: 62_000 }, {}])(
    'names the unit that stayed down, whatever decides: %j',
    async (cost) => {
      const { judgement } = await gate({
        scenarios: { a: [failover({ ...cost, notRecovered: 'db lacks full redundancy' })] },
        runs: ({ arm }) => (arm === 'candidate' ? { unrecovered: 'db1/mariadb is down' } : {}),
      });
      expect(judgement.kind).toBe('fail');
      expect(judgement.because).toContain('Under the candidate, db1/mariadb is down');
    },
  );

  test('gets a new cluster whenever it does not recover, and fails', async () => {
    const { judgement, runs } = await gate({
      scenarios: { a: [failover({ notRecovered: '2 of 3 nodes' }), failover()] },
    });
    expect(judgement.because).toContain('did not recover in 4 of 4 samples of the candidate');
    expect([judgement.kind, runs.length]).toEqual(['fail', 8]);
  });

  test.each([
    ['is not steady', { steady: 'no' }],
    ['does not form', { verdict: 'error', error: { code: 'TIMEOUT', message: 'late' } }],
    ['has phantoms', figure('phantoms', undefined, 2, 0)],
  ] as const)('that %s gets four pairs of clusters at once, and fails', async (_, bad) => {
    const sound = figure('phantoms', undefined, 0, 0);
    const { judgement, runs } = await gate({
      scenarios: { a: [failover()], b: [failover()] },
      runs: ({ arm }) => (arm === 'candidate' ? bad : sound),
    });
    expect(judgement.kind).toBe('fail');
    expect(runs.map(({ scenario }) => scenario).join('')).toBe('aaaaaaaa');
  });
});

test.for([
  ['decided', watched()],
  [
    'undecided',
    failover({}, { costs: ({ pair }) => ({ rtoMs: 6_000, lost: 20 + 9 * (pair % 3) }) }),
  ],
] as const)(
  'an open rehearsal waits for one pair of the quickest scenario, if that is %s',
  async ([, fault]) => {
    const simulation = { scenarios: { a: [fault], b: [failover()] } };
    const plan = simulatedPlan(simulation, {
      rehearsals: [{ name: 'r', limits: [], canRun: true }],
    });
    const clock = virtualClock();
    const runner: RunGateOptions['runner'] = async (key, control) => {
      if (key.scenario !== 'r') return simulatedRuns(simulation, clock)(key, control);
      const rehearsal = key.arm === 'baseline' ? rehearsed() : rehearsed({ isCertain: false });
      return { ...simulatedRehearsal(key, 'fail'), rehearsal };
    };
    const { judgement, runs } = await clock.run(() => runGate({ plan, clock, runner }));
    expect(judgement.kind).toBe('fail');
    expect(runs.map(({ scenario }) => scenario).join('')).toMatch(/^rraar+$/);
  },
);

describe('a soak test', () => {
  const soak = (candidate: Partial<Cost>, run: Partial<GateRun> = {}) =>
    gate({
      scenarios: { a: [failover()], b: [failover(candidate, { isSoak: true })] },
      runs: ({ scenario, arm }) => (scenario === 'b' && arm === 'candidate' ? run : {}),
      capacity: 4,
    });

  test('that shows no problem runs once under each arm', async () => {
    const { judgement, runs } = await soak({});
    expect([judgement.kind, runs.length]).toEqual(['pass', 4]);
    expect(judgement.because).toContain('rule out a slowdown of more than 20 ms');
  });

  test.each([
    ['a crash loop', {}, { unrecovered: 'kv keeps exiting' }],
    ['a loss', { lost: 1 }, {}],
    ['an outage beyond its limit', { rtoMs: 30_000 }, {}],
    ['a longer outage within its limit', { rtoMs: 12_000 }, {}],
  ])('that shows %s is repeated, and fails', async (_, cost, run) => {
    expect((await soak(cost, run)).judgement.kind).toBe('fail');
  });

  test('that is inconclusive gives no pass', async () => {
    expect((await soak({ isProven: false })).judgement.kind).toBe('unknown');
  });
});

describe('a sample that depends on the one before', () => {
  /**
   * The first failure on a cluster costs a timeout. After that, clients no longer contact the dead
   * server.
   */
  const remembered = (timeoutMs: number) =>
    failover(
      {},
      {
        costs: ({ arm, isFirst }) => ({
          rtoMs: isFirst ? (arm === 'candidate' ? timeoutMs : 4_000) : 0,
        }),
      },
    );

  test('is found, and its fault gets a new cluster for each sample', async () => {
    const { judgement, runs, samplesOf } = await gate({
      scenarios: { a: [remembered(4_000), failover()] },
    });
    expect(judgement.comparisons[0]).toMatchObject({ part: 'first', pairs: 4 });
    expect([judgement.kind, runs.length, samplesOf('candidate')]).toEqual(['pass', 8, [7, 4]]);
  });

  test('does not hide a regression of the first failover', async () => {
    const { judgement } = await gate({ scenarios: { a: [remembered(9_000)] } });
    expect(judgement.kind).toBe('fail');
  });

  test('does not hide a gross regression of a first failover that has no limit', async () => {
    const { judgement } = await gate({
      scenarios: { a: [{ ...remembered(60_000), limitMs: undefined }] },
    });
    expect(judgement.kind).toBe('fail');
    expect(judgement.because).toContain('first time on a cluster');
  });

  test('fails a candidate that is slower only from the second time on', async () => {
    const costs: SimulatedFault['costs'] = ({ arm, isFirst }) => ({
      rtoMs: arm === 'candidate' && !isFirst ? 12_000 : 6_000,
    });
    expect((await gate({ scenarios: { a: [failover({}, { costs })] } })).judgement.kind).toBe(
      'fail',
    );
  });

  test('is not assumed for one outlier, after a second cluster', async () => {
    const costs: SimulatedFault['costs'] = ({ arm, pair }) => ({
      rtoMs: arm === 'baseline' && pair === 0 ? 15_000 : 6_000,
    });
    const { judgement, runs } = await gate({ scenarios: { a: [failover({}, { costs })] } });
    expect([judgement.kind, runs.length]).toEqual(['pass', 4]);
    expect(judgement.comparisons[0]?.part).toBeUndefined();
  });
});

describe('too little evidence gives the verdict unknown', () => {
  test('faults that were not proven are no evidence, however many there are', async () => {
    const { judgement } = await gate(
      { scenarios: { a: [watched({ isProven: false })] } },
      { pairs: 5 },
    );
    expect(judgement).toMatchObject({
      kind: 'unknown',
      because:
        'a, fault 1 had 0 samples of the candidate (out of 5; in the others the fault was not proven), but at least 3 are needed',
    });
  });

  test('a scenario without a fault needs three runs that pass', async () => {
    const sampling = [{ name: 'a', repeats: false, clusterMs: 0, faults: [] }];
    const calm = await gate({ scenarios: { a: [] } }, { sampling });
    expect([calm.judgement.kind, calm.runs.length]).toEqual(['pass', 6]);
    const open = await gate(
      { scenarios: { a: [] }, runs: () => ({ verdict: 'unknown' }) },
      { sampling },
    );
    expect(open.judgement.kind).toBe('unknown');
  });

  test('the samples of a run whose final read failed do not count', async () => {
    const { assertions } = figure('phantoms', undefined, 0, 0);
    const unread = {
      assertions: assertions.map((one) => ({ ...one, verdict: 'unknown' as const })),
    };
    const scenarios = { a: [failover()] };
    const once = await gate({
      scenarios,
      runs: ({ pair }) => (pair === 0 ? unread : { assertions }),
    });
    expect([once.judgement.kind, once.samplesOf('candidate')]).toEqual(['pass', [7]]);
    expect((await gate({ scenarios, runs: () => unread })).judgement.kind).toBe('unknown');
  });

  test('for a difference at the margin, the advice is that more samples are unlikely to help', async () => {
    const { judgement } = await gate({ scenarios: { a: [failover({ rtoMs: 7_500 })] } });
    expect(judgement).toMatchObject({
      kind: 'unknown',
      next: expect.stringContaining('unlikely to help'),
    });
  });

  test('for noisy times, the advice names the margin with which they would pass', async () => {
    const margin = { share: 0.1, ms: 500 };
    const { judgement } = await gate({ scenarios: { a: [noisy(3_000)] } }, { pairs: 8, margin });
    expect(judgement).toMatchObject({
      kind: 'unknown',
      next: expect.stringContaining('500ms,noise'),
    });
  });

  test('a run without a fault does not count as one that lost nothing', async () => {
    const { runs } = await gate(
      { scenarios: { a: [watched()] }, runs: () => figure('lost-writes', undefined, 900, 0) },
      { pairs: 1 },
    );
    const idle = runs.map((one) => ({
      ...one,
      ...figure('lost-writes', undefined, 0, 0),
      pair: 1,
      samples: [],
    }));
    const plan = simulatedPlan({ scenarios: { a: [watched()] } });
    const { because, comparisons } = judgeGate({ plan, runs: [...runs, ...idle] });
    expect(because).toContain('in 1 of 1 runs of a');
    expect(comparisons.at(-1)).toMatchObject({ measure: { name: 'lost-writes' }, pairs: 1 });
  });

  test('samples that a slow host has spoilt are not in the table, and the advice is another host', async () => {
    const spoilt = { rtoMs: 13_000, isImprecise: true, heldUp: 'this host was slow' };
    const costs: SimulatedFault['costs'] = ({ arm, pair }) =>
      arm === 'baseline' && pair > 1 ? spoilt : { rtoMs: 6_000 };
    const { judgement } = await gate(
      { scenarios: { a: [failover({}, { costs })] }, room: 'for one' },
      { pairs: 9 },
    );
    expect(judgement.comparisons.map((one) => formatArm(one, 'baseline'))).toEqual([
      '6.00 s, n = 2, 7 not counted',
    ]);
    expect(judgement.next).toContain('Use a less busy host.');
  });
});

describe('a host with room for several pairs of clusters', () => {
  const many = [failover(), failover(), failover(), watched(), watched(), watched()];

  test('divides the samples of a scenario, and takes no more than one pair would', async () => {
    const one = await gate({ scenarios: { a: many } });
    const two = await gate({ scenarios: { a: many }, capacity: 2 });
    expect([two.judgement.kind, two.runs.length]).toEqual(['pass', 4]);
    expect(two.samplesOf('candidate')).toEqual(one.samplesOf('candidate'));
    expect(two.tookMs).toBeLessThan(0.7 * one.tookMs);
  });

  test('still repeats each fault three times on one cluster', async () => {
    const { runs } = await gate({ scenarios: { a: [...many, ...many] }, capacity: 8 });
    expect(runs.length).toBeGreaterThan(4);
    for (let fault = 0; fault < 12; fault += 1) {
      const counts = runs.map(({ samples }) => samples.filter((one) => one.fault === fault).length);
      expect(Math.max(...counts)).toBeGreaterThanOrEqual(3);
    }
  });

  test('starts no pair that would cost more time than it saves', async () => {
    expect((await gate({ scenarios: { a: [failover()] }, capacity: 8 })).runs).toHaveLength(2);
  });

  test('runs scenarios at once only if they have the same topology', async () => {
    const simulation = { scenarios: { a: [failover()], b: [failover()] }, capacity: 2 };
    const orderOf = async (changes = {}) =>
      (await gate(simulation, changes)).order.map(({ scenario }) => scenario).join('');
    expect(await orderOf()).toContain('ba');
    const sampling = simulatedPlan(simulation).sampling.map((one) => ({
      ...one,
      topology: one.name,
    }));
    expect(await orderOf({ sampling })).toMatch(/^a+b+$/);
  });

  test('forms the clusters at once if each sample needs its own', async () => {
    const simulation: Simulation = {
      scenarios: { a: [failover({ notRecovered: '2 of 3 nodes' })] },
      runs: ({ arm }) => (arm === 'candidate' ? { unrecovered: 'db1 is down' } : {}),
    };
    const [one, four] = [await gate(simulation), await gate({ ...simulation, capacity: 4 })];
    expect([four.judgement.kind, four.runs.length]).toEqual(['fail', 8]);
    expect(four.tookMs).toBeLessThan(0.7 * one.tookMs);
  });

  test('ends the second pair if it overloads the host, and keeps the first', async () => {
    let samples = 0;
    const spoilt = { isProven: false, heldUp: 'this host was slow' };
    const costs = () => ({ rtoMs: 6_000, ...(++samples > 4 && samples <= 10 && spoilt) });
    const { judgement, runs } = await gate({
      scenarios: { a: many.map((one) => ({ ...one, costs })) },
      capacity: 2,
    });
    expect([judgement.kind, runs.map(({ pair }) => pair)]).toEqual(['pass', [1, 1, 0, 0]]);
    expect(runs[0]?.samples.length).toBeLessThan(4);
  });

  test('pairs only samples of the same two clusters, and keeps --trials, whatever the times are', async () => {
    const { next, pick } = seededRandom(1, 'several pairs');
    const costs = () => ({ rtoMs: 4_000 + 6_000 * next(), isProven: next() > 0.05 });
    for (let count = 0; count < 30; count += 1) {
      const pairs = pick([3, 4, 7, 12]);
      const scenarios = { a: many.map((one) => ({ ...one, costs })) };
      const { order, samplesOf } = await gate({ scenarios, capacity: pick([2, 3, 8]) }, { pairs });
      for (const both of Map.groupBy(order, ({ fault, pair }) => `${fault} ${pair}`).values()) {
        expect(new Set(both.map(({ arm }) => arm)).size).toBe(both.length);
        expect(new Set(both.map(({ run }) => run)).size).toBe(1);
      }
      expect(Math.max(...samplesOf('candidate'))).toBeLessThanOrEqual(pairs);
    }
  });
});

describe('without --trials', () => {
  const unlimited = (fault: SimulatedFault) =>
    gate(
      { scenarios: { a: [fault] } },
      { pairs: UNLIMITED_PAIRS },
      { budgetMs: DEFAULT_BUDGET_MS },
    );

  test('a time that needs more than 20 pairs is decided', async () => {
    const costs: SimulatedFault['costs'] = ({ arm, pair }) => ({
      rtoMs: arm === 'candidate' && pair % 4 === 0 ? 9_000 : 6_000,
    });
    const { judgement } = await unlimited(failover({}, { costs }));
    expect(judgement.kind).toBe('pass');
    expect(judgement.pairs).toBeGreaterThan(20);
  });

  test('a time at the margin does not keep the next scenario from failing', async () => {
    const scenarios = { a: [failover({ rtoMs: 7_500 })], b: [watched({ lost: 1 })] };
    const { judgement } = await gate(
      { scenarios },
      { pairs: UNLIMITED_PAIRS },
      { budgetMs: DEFAULT_BUDGET_MS },
    );
    expect(judgement.kind).toBe('fail');
  });

  test('a loss that never occurs again rules out a pass, and does not use up the budget', async () => {
    const costs: SimulatedFault['costs'] = ({ arm, pair }) => ({
      rtoMs: 6_000,
      lost: +(arm === 'candidate' && pair === 1),
    });
    const { judgement, samplesOf } = await unlimited(failover({}, { costs }));
    expect([judgement.kind, samplesOf('candidate')]).toEqual(['unknown', [20]]);
  });

  test('a fault that is never proven is given up after 20 samples', async () => {
    const { judgement, samplesOf } = await unlimited(failover({ isProven: false }));
    expect([judgement.kind, samplesOf('candidate')]).toEqual(['unknown', [20]]);
    expect(judgement.next).toContain('20 attempts gave too little evidence');
  });
});

describe('a budget', () => {
  test('that is too short is reported once, in its first half; one that is enough is not', async () => {
    const simulation = { scenarios: { a: Array(6).fill(failover({ redundancyMs: 8_000 })) } };
    const warningsWith = async (budgetMs: number) => {
      const warnings: number[][] = [];
      let samples = 0;
      const onOverBudget = ({ neededMs }: { neededMs: number }) =>
        warnings.push([samples, neededMs]);
      const { tookMs } = await gate(
        simulation,
        {},
        { budgetMs, onOverBudget, onSample: () => ++samples },
      );
      return { warnings, tookMs, samples };
    };
    const [short, enough] = [await warningsWith(4 * MINUTE_MS), await warningsWith(8 * MINUTE_MS)];
    expect([short.warnings.length, enough.warnings.length]).toEqual([1, 0]);
    const [after, neededMs = 0] = short.warnings.flat();
    expect(after).toBeLessThan(short.samples / 2);
    expect(neededMs / enough.tookMs).toBeCloseTo(1, 0);
  });

  const alone = { scenarios: { a: [watched()] }, room: 'for one' } as const;

  test.each(['for two', 'for one'] as const)(
    'is kept with room %s, and the suggested one is enough',
    async (room) => {
      const simulation = { scenarios: { a: [failover(), failover(), failover()] }, room };
      const { judgement, endedBy, tookMs } = await gate(
        simulation,
        {},
        { budgetMs: 3 * MINUTE_MS },
      );
      expect([judgement.kind, endedBy]).toEqual(['unknown', 'budget']);
      expect(tookMs).toBeLessThanOrEqual(3 * MINUTE_MS);
      const budgetMs = Number(/--budget (\d+)m/.exec(judgement.next)?.[1]) * MINUTE_MS;
      const again = await gate(simulation, {}, { budgetMs });
      expect(again.judgement.kind).toBe('pass');
      expect(budgetMs).toBeLessThan(3 * again.tookMs);
    },
  );

  test('that is just enough gives a pass', async () => {
    const { tookMs: budgetMs } = await gate(alone);
    expect((await gate(alone, {}, { budgetMs })).judgement.kind).toBe('pass');
  });

  test('that is too short for a pass still shows that the candidate does not start', async () => {
    const refused = { verdict: 'error', error: { code: 'SERVICE_ENDED', message: '' } } as const;
    const runs: Simulation['runs'] = ({ arm }) => (arm === 'candidate' ? refused : {});
    const { judgement } = await gate({ ...alone, runs }, {}, { budgetMs: 130_000 });
    expect(judgement.kind).toBe('fail');
  });

  test('is not given up because the plan expects a long sample', async () => {
    const sampling = simulatedPlan(alone).sampling.map((one) => ({
      ...one,
      faults: one.faults.map((fault) => ({ ...fault, sampleMs: 69_000 })),
    }));
    const { judgement } = await gate(alone, { sampling }, { budgetMs: 3 * MINUTE_MS });
    expect(judgement.kind).toBe('pass');
  });

  test('that is too short for one scenario goes to the next, and its rest is reported', async () => {
    const simulation = { scenarios: { a: [watched()], b: [watched()], c: [watched()] } };
    const sampling = simulatedPlan(simulation).sampling.map((one) =>
      one.name === 'b' ? { ...one, clusterMs: 9 * MINUTE_MS } : one,
    );
    const found = await gate(simulation, { sampling }, { budgetMs: 3 * MINUTE_MS });
    expect(found.samplesOf('candidate', 'c')).toEqual([3]);
    expect(found.judgement.next).toContain(`the remaining ${180 - found.tookMs / 1_000} s`);
  });

  test('is not spent on clusters that would get no fault', async () => {
    const lossy = { ...alone, runs: () => figure('lost-writes', undefined, 900, 0) };
    for (let budgetMs = 150_000; budgetMs < 300_000; budgetMs += 10_000) {
      const { runs } = await gate(lossy, {}, { budgetMs });
      expect(runs.filter(({ samples }) => samples.length === 0)).toEqual([]);
    }
  });
});

describe('a host that is too slow for two clusters', () => {
  test('runs them one after the other, and runs that never began do not count', async () => {
    let runs = 0;
    const reported: string[] = [];
    const { judgement, setAside, order } = await gate(
      { scenarios: { a: [failover()] }, runs: () => (++runs === 2 ? { steady: 'slow host' } : {}) },
      {},
      { onInTurn: (scenario) => reported.push(scenario) },
    );
    expect([judgement.kind, setAside.length, reported]).toEqual(['pass', 2, ['a']]);
    expect(order.map(({ arm }) => arm[0]).join('')).toBe('bbbbbbcccc');
  });

  test('is found out once, however many clusters a scenario needs', async () => {
    const reported: string[] = [];
    const { runs } = await gate(
      { scenarios: { a: [watched({ lost: 1 })] }, room: 'for one' },
      {},
      { onInTurn: (scenario) => reported.push(scenario) },
    );
    expect([runs.length, reported]).toEqual([4, ['a']]);
  });

  test('is detected after four unusable samples', async () => {
    let samples = 0;
    const spoilt = { isProven: false, heldUp: 'this host was slow' };
    const costs = () => ({ rtoMs: 6_000, ...(++samples <= 4 && spoilt) });
    const { judgement, order } = await gate({ scenarios: { a: [failover({}, { costs })] } });
    expect(judgement.kind).toBe('pass');
    expect(order.map(({ arm }) => arm[0]).join('')).toMatch(/^[bc]{4}c+b+$/);
  });
});

test('if Docker fails during a gate the results so far are kept, and if it is missing from the start that is an error', async () => {
  const gone = new HarnessError('NO_ENGINE', 'no Docker Engine answers', { hint: 'Start it.' });
  const endingAt = (last: string) =>
    gate({
      scenarios: { a: [failover()], b: [failover()] },
      runs: ({ scenario }) => {
        if (scenario === last) throw gone;
        return {};
      },
    });
  await expect(endingAt('a')).rejects.toBe(gone);
  expect((await endingAt('b')).judgement).toMatchObject({
    kind: 'error',
    because: 'b, baseline, pair 1: no Docker Engine answers',
  });
});

test('a running gate prints one line for each pair, with the faults that are done and the interval so far', async () => {
  const simulation = { scenarios: { a: [failover({ rtoMs: 6_200 }), watched()] } };
  const lines = new Set<string>();
  let board: readonly string[] = [];
  const events = showProgress(simulatedPlan(simulation), {
    progress: (line) => lines.add(line),
    board: (rows) => {
      board = rows;
    },
  });
  const { tookMs } = await gate(simulation, {}, events);
  expect([...lines].join('\n')).toMatchInlineSnapshot(`
    "[0 of 2 faults done]  a: forming clusters, pair 1
    [0 of 2 faults done]  fault 1, sample 1: rto.all of set +200 ms (too few samples for a confidence interval)
    [0 of 2 faults done]  fault 2, sample 1: rto.all of set 0 ms (too few samples for a confidence interval)
    [0 of 2 faults done]  fault 1, sample 2: rto.all of set +200 ms (too few samples for a confidence interval)
    [0 of 2 faults done]  fault 2, sample 2: rto.all of set 0 ms (too few samples for a confidence interval)
    [0 of 2 faults done]  fault 1, sample 3: rto.all of set +200 ms (too few samples for a confidence interval)
    [1 of 2 faults done]  fault 2, sample 3: rto.all of set 0 ms (too few samples for a confidence interval)
    [2 of 2 faults done]  fault 1, sample 4: rto.all of set +200 ms (+180 ms to +220 ms)
    [2 of 2 faults done]  a, candidate: pass: 
    [2 of 2 faults done]  a, baseline: pass: "
  `);
  expect(board).toEqual(['✓ no worse     fault 1: rto.all of set +200 ms (+180 ms to +220 ms)']);
  expect(tookMs / expectedMs(simulatedPlan(simulation))).toBeCloseTo(1, 0);
});

test('if both versions lose a random number of writes, the advice is about the baseline', async () => {
  const { next } = seededRandom(1, 'losses');
  const costs = () => ({ rtoMs: 6_000, lost: Math.ceil(50 * next()) });
  const { judgement } = await gate({ scenarios: { a: [failover({}, { costs })] } }, { pairs: 20 });
  expect([judgement.kind, judgement.next]).toEqual([
    'unknown',
    expect.stringMatching(/^Both versions fail the assertion on lost-writes/),
  ]);
});
