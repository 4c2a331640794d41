import { readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { temporaryFolder } from '../../core/testing/temporary-folder.ts';
import { virtualClock } from '../../testing/simulated/virtual-clock.ts';
import { marginWithin, screeningMargin, withMargin } from '../plan/margin.ts';
import { type GatePlan, screened } from '../plan/plan.ts';
import { formatArm } from '../report/format.ts';
import { formatTimeDifference } from '../report/format-difference.ts';
import {
  type Cost,
  figure,
  type SimulatedFault,
  type Simulation,
  simulatedPlan,
  simulatedRehearsal,
  simulatedRuns,
} from '../testing/simulated-gate.ts';
import type { GateRun } from '../verdict/gate-run.ts';
import { baselineStore, joinedRuns } from './baseline-store.ts';
import type { Runner } from './run-control.ts';
import { runGate } from './run-gate.ts';

interface More extends Partial<GatePlan> {
  readonly stored?: readonly GateRun[];
  readonly accepted?: readonly string[];
}

async function gate(simulation: Simulation, { stored = [], accepted = [], ...changes }: More = {}) {
  const clock = virtualClock();
  const whole = simulatedPlan(simulation, { margin: screeningMargin, ...changes });
  const sampling = screened(whole.sampling).map((one) => ({ ...one, accepted }));
  const started: string[] = [];
  const { judgement, runs } = await clock.run(() =>
    runGate({
      clock,
      plan: { ...whole, sampling },
      findBaselines: async () => stored,
      runner: (key, control) => {
        started.push(`${key.scenario} ${key.arm}`);
        return simulatedRuns(simulation, clock)(key, control);
      },
    }),
  );
  const own = runs.flatMap((one) => one.samples).filter(({ arm }) => arm === 'candidate');
  const samples = [...Map.groupBy(own, (one) => `${one.scenario} ${one.fault}`).values()];
  const counts = samples.map(({ length }) => length);
  return { ...judgement, runs, started, counts, tookMs: clock.now() };
}

/** A failover of 6 s, and what differs in each sample of the candidate. */
const failover = (
  candidate: (pair: number) => Partial<Cost> | false = () => false,
  more: Partial<SimulatedFault> = {},
): SimulatedFault => ({
  limitMs: 20_000,
  costs: ({ arm, pair }) => ({ rtoMs: 6_000, ...(arm === 'candidate' && candidate(pair)) }),
  ...more,
});

const only = (...faults: SimulatedFault[]): Simulation => ({ scenarios: { a: faults } });

test.for(['for two', 'for one'] as const)(
  'with room %s, each fault of a harmless change is injected once',
  async (room) => {
    const scenarios = { a: [failover(), failover()], b: [failover()] };
    expect(await gate({ scenarios, room })).toMatchObject({ kind: 'pass', counts: [1, 1, 1] });
  },
);

test('only a fault with an outlier gets more samples', async () => {
  const outlier = failover((pair) => pair === 0 && { rtoMs: 9_000 });
  expect(await gate(only(failover(), outlier))).toMatchObject({ kind: 'pass', counts: [1, 4] });
});

test.for<Partial<Cost>>([{ rtoMs: 9_000 }, { lost: 3 }, { notRecovered: 'it is down' }])(
  'a candidate with %j fails',
  async (cost) => {
    expect(
      (
        await gate(
          only(
            failover(),
            failover(() => cost),
          ),
        )
      ).kind,
    ).toBe('fail');
  },
);

test('a candidate fails if only the first fault on each cluster is slow', async () => {
  const costs: SimulatedFault['costs'] = ({ arm, isFirst }) => ({
    rtoMs: arm === 'candidate' && isFirst ? 15_000 : 6_000,
  });
  expect((await gate(only({ limitMs: 20_000, costs }))).kind).toBe('fail');
});

test('a sample that a slow host has blurred, or whose fault is not proven, is taken again', async () => {
  for (const spoilt of [{ isImprecise: true }, { isProven: false }]) {
    const costs: SimulatedFault['costs'] = ({ arm, pair }) => ({
      rtoMs: 6_000,
      ...(arm === 'baseline' && pair === 0 && spoilt),
    });
    expect(await gate(only({ limitMs: 20_000, costs }))).toMatchObject({
      kind: 'pass',
      counts: [2],
    });
  }
});

test('a fault that the files put at risk gets the whole proof', async () => {
  expect((await gate(only(failover(undefined, { risk: 'slower' }), failover()))).counts).toEqual([
    4, 1,
  ]);
});

test.for([
  [600, 60_000, 3_000],
  [2_000, 600_000, 3_000],
  [500, undefined, 3_000],
  [5_000, 60_000, 7_000],
  [6_000, 20_000, 7_500],
  [40_000, 60_000, 50_000],
] as const)('a time of %i ms with a limit of %i ms may grow to %i ms', ([ms, limit, longest]) => {
  expect(withMargin(marginWithin(limit, screeningMargin), ms)).toBe(longest);
});

test('a second more does not matter far below the limit', async () => {
  const costs: SimulatedFault['costs'] = ({ arm }) => ({
    rtoMs: arm === 'candidate' ? 2_000 : 600,
  });
  expect(await gate(only({ limitMs: 60_000, costs }))).toMatchObject({ kind: 'pass', counts: [1] });
  expect((await gate(only({ limitMs: 10_000, costs }))).kind).toBe('fail');
});

describe('with times of two kinds', () => {
  /** Two recoveries in three are quick. */
  const twoKinds = (longerMs: number): Simulation =>
    only({
      limitMs: 60_000,
      risk: 'slower',
      costs: ({ arm, pair }) => ({
        rtoMs: pair % 3 === 1 ? (arm === 'candidate' ? longerMs : 20_000) : 6_000,
      }),
    });

  test('a candidate fails if only its longer times have grown', async () => {
    const { kind, because } = await gate(twoKinds(35_000));
    expect([kind, because]).toEqual([
      'fail',
      expect.stringMatching(/longer kind of recovery\) rises from 20.00 s .* to 35.00 s/),
    ]);
  });

  test('a report gives each kind', async () => {
    const { kind, comparisons } = await gate(twoKinds(21_000));
    const shown = comparisons
      .slice(0, 1)
      .flatMap((one) => [formatArm(one, 'baseline'), formatTimeDifference(one)]);
    expect([kind, ...shown]).toEqual([
      'pass',
      expect.stringMatching(/^6.00 s, n = \d+; or 20.00 s, n = \d+$/),
      '0 ms, or +1.00 s for the longer times',
    ]);
  });
});

test('one slow recovery among the three of a soak test needs no second run', async () => {
  const cuts = [undefined, () => ({ rtoMs: 19_000 }), undefined].map((one) =>
    failover(one, { isSoak: true }),
  );
  expect(await gate(only(...cuts))).toMatchObject({ kind: 'pass', counts: [1, 1, 1] });
});

test.for<Partial<Cost>>([{ lost: 3 }, { rtoMs: 19_000 }])(
  'a soak test fails the candidate if its first fault always gives %j',
  async (cost) => {
    const cuts = [() => cost, undefined, undefined].map((one) => failover(one, { isSoak: true }));
    const { kind, counts } = await gate(only(...cuts));
    expect(kind).toBe('fail');
    expect(counts[0]).toBeLessThanOrEqual(6);
  },
);

test.for<Partial<Cost>>([{ lost: 3 }, { notRecovered: 'it is down' }])(
  'one sample of the baseline with %j does not excuse a candidate that always has it',
  async (cost) => {
    const costs: SimulatedFault['costs'] = ({ arm, pair }) => ({
      rtoMs: 6_000,
      ...((arm === 'candidate' || pair === 0) && cost),
    });
    expect((await gate(only({ limitMs: 20_000, costs }))).kind).toBe('fail');
  },
);

describe('with a loss of the baseline that nothing waives', () => {
  const losing = (ofCandidate: number, more: Partial<SimulatedFault> = {}): SimulatedFault => ({
    limitMs: 20_000,
    costs: ({ arm }) => ({ rtoMs: 6_000, lost: arm === 'baseline' ? 20 : ofCandidate }),
    ...more,
  });

  test('two samples pass a loss within the margin, and the pass names it', async () => {
    expect(await gate(only(losing(24)))).toMatchObject({
      kind: 'pass',
      because: expect.stringContaining('The baseline itself fails'),
      counts: [2],
    });
  });

  test('it is no suspicion if the baseline has it in most samples', async () => {
    const costs: SimulatedFault['costs'] = ({ arm, pair }) => ({
      rtoMs: 6_000,
      lost: arm === 'baseline' && pair === 1 ? 0 : 20,
    });
    const { kind, counts } = await gate(only({ limitMs: 20_000, costs }));
    expect([kind, counts]).toEqual(['pass', [6]]);
  });

  test('a host with room starts no third pair of clusters for a loss of the whole run', async () => {
    const runs: Simulation['runs'] = () => ({
      verdict: 'fail',
      ...figure('lost-writes', undefined, 20, 0),
    });
    expect(await gate({ ...only(failover()), runs, capacity: 2 })).toMatchObject({
      kind: 'pass',
      counts: [2],
    });
  });

  test('a soak test needs no second run', async () => {
    const cuts = [1, 2, 3].map(() => losing(24, { isSoak: true }));
    expect(await gate(only(...cuts))).toMatchObject({ kind: 'pass', counts: [1, 1, 1] });
  });

  test.for([{}, { risk: 'loss' }] as const)('a doubled loss fails: %o', async (more) => {
    expect((await gate(only(losing(40, more)))).kind).toBe('fail');
  });
});

test('an assertion that both versions violate without any damage needs no second run', async () => {
  const { assertions } = figure('two-primaries', undefined, 1, 0);
  const { findings } = figure('two-primaries', undefined, 0);
  const runs: Simulation['runs'] = () => ({ verdict: 'fail', assertions, findings });
  expect(await gate({ ...only(failover()), runs })).toMatchObject({ kind: 'pass', counts: [1] });
});

test('a fault that misses only the load of the candidate gives no pass', async () => {
  const idle = failover(() => ({ rtoMs: 0, isTargetIdle: true }));
  expect((await gate(only(idle, failover()))).kind).toBe('unknown');
});

test('the scenario that loads what the release has restarted is first', async () => {
  const simulation = { scenarios: { web: [failover()], db: [failover()] } };
  const plan = simulatedPlan(simulation, {
    rehearsals: [{ name: 'release', limits: [], canRun: true }],
  });
  const sampling = screened(plan.sampling).map((one) => ({
    ...one,
    services: [`${one.name}1/sql`],
  }));
  const clock = virtualClock();
  const runner: Runner = async (key, control) =>
    key.scenario === 'release'
      ? simulatedRehearsal(key, 'pass')
      : simulatedRuns(simulation, clock)(key, control);
  const { runs } = await clock.run(() => runGate({ plan: { ...plan, sampling }, clock, runner }));
  expect([...new Set(runs.map(({ scenario }) => scenario))]).toEqual(['release', 'db', 'web']);
});

test('the room that the rehearsal has measured lets two scenarios start at once', async () => {
  const simulation = { scenarios: { a: [failover()], b: [failover()] }, capacity: 2 };
  const plan = simulatedPlan(simulation, {
    rehearsals: [{ name: 'release', limits: [], canRun: true }],
  });
  const clock = virtualClock();
  const startedAt: number[] = [];
  const runner: Runner = async (key, control) => {
    if (key.scenario === 'release') {
      control.onCapacity?.(2, 2);
      return simulatedRehearsal(key, 'pass');
    }
    startedAt.push(clock.now());
    return simulatedRuns(simulation, clock)(key, control);
  };
  await clock.run(() =>
    runGate({ plan: { ...plan, sampling: screened(plan.sampling) }, clock, runner }),
  );
  expect(startedAt).toEqual([0, 0, 0, 0]);
});

test('a difference that is not judged starts no run', async () => {
  expect(await gate(only(failover()), { notJudged: 'a port' })).toMatchObject({
    kind: 'unknown',
    because: 'a port',
    started: [],
  });
});

describe('with a loss within an accepted amount', () => {
  const losing = (ofBaseline: number): Simulation =>
    only({
      limitMs: 20_000,
      costs: ({ arm }) => ({
        rtoMs: 6_000,
        lost: arm === 'baseline' ? ofBaseline : 40,
        mayLose: 50,
      }),
    });
  const accepted = ['lost-writes'];

  test('one sample is enough if the baseline has it too', async () => {
    expect(await gate(losing(5), { accepted })).toMatchObject({ kind: 'pass', counts: [1] });
  });

  test('the candidate fails if the baseline never has it', async () => {
    expect((await gate(losing(0), { accepted })).kind).toBe('fail');
  });
});

describe('a stored run', () => {
  const setUp = { 'image of db': 'a', kernel: 'b' };
  const scenarios = { a: [failover(), failover()], b: [failover()] };

  async function stored(changes: Partial<GateRun> = {}) {
    const folder = temporaryFolder();
    const store = baselineStore(folder);
    for (const run of (await gate({ scenarios })).runs.filter(({ arm }) => arm === 'candidate'))
      store.write({ ...run, ...changes }, setUp, run.samples.length);
    const runs = ['a', 'b'].map((name) => store.read(name, setUp));
    return { folder, store, runs: runs.filter((one) => typeof one !== 'string') };
  }

  test('replaces the cluster of the baseline, which leaves room for the next scenario', async () => {
    const [first, second] = [
      await gate({ scenarios }),
      await gate({ scenarios }, { stored: (await stored()).runs }),
    ];
    expect(second).toMatchObject({ kind: 'pass', started: ['a candidate', 'b candidate'] });
    expect(second.because).toContain('3 samples of the baseline are from earlier runs');
    expect(second.tookMs).toBeLessThan(0.7 * first.tookMs);
  });

  test('of each part stands for a scenario that joins them', async () => {
    const { runs } = await stored();
    const joined = joinedRuns('a-and-b', runs) ?? [];
    const all = { scenarios: { 'a-and-b': [...scenarios.a, ...scenarios.b] } };
    expect(await gate(all, { stored: [joined].flat() })).toMatchObject({
      kind: 'pass',
      started: ['a-and-b candidate'],
      comparisons: [{ pairs: 1 }, { pairs: 1 }, { pairs: 1 }],
    });
    expect(joinedRuns('a-and-b', [...runs, 'no run is stored'])).toBeUndefined();
  });

  test('is checked on a new cluster before a candidate fails', async () => {
    const slow = { ...scenarios, b: [failover(() => ({ rtoMs: 12_000 }))] };
    const both = { ...scenarios, b: [{ limitMs: 20_000, costs: () => ({ rtoMs: 12_000 }) }] };
    const more = { stored: (await stored()).runs };
    expect((await gate({ scenarios: slow }, more)).kind).toBe('fail');
    expect((await gate({ scenarios: both }, more)).kind).toBe('pass');
  });

  test('does not count against the candidate if the baseline now fails too', async () => {
    const more = { stored: (await stored()).runs };
    const losing = {
      ...scenarios,
      b: [{ limitMs: 20_000, costs: () => ({ rtoMs: 6_000, lost: 3 }) }],
    };
    const runs: Simulation['runs'] = ({ scenario }) =>
      scenario === 'b' ? { verdict: 'fail' } : undefined;
    expect((await gate({ scenarios: losing, runs }, more)).kind).toBe('pass');
    const error = { code: 'SERVICE_ENDED', message: 'the certificate has expired' };
    const broken = await gate({ scenarios, runs: () => ({ verdict: 'error', error }) }, more);
    expect(broken.kind).toBe('unknown');
  });

  test('is not used for another set-up, and the reason names the difference', async () => {
    expect((await stored()).store.read('a', { ...setUp, 'image of db': 'c' })).toBe(
      'the stored run differs in image of db',
    );
  });

  test.for<Partial<GateRun>>([{ verdict: 'fail' }, { heldUp: 'this host was slow' }])(
    'is not kept with %j',
    async (changes) => expect((await stored(changes)).runs).toEqual([]),
  );

  test('is ignored if its file is damaged', async () => {
    const { folder, store } = await stored();
    for (const name of readdirSync(join(folder, 'baselines')))
      writeFileSync(join(folder, 'baselines', name), '{"stored": {}');
    expect(store.read('a', setUp)).toBeTypeOf('string');
  });
});
