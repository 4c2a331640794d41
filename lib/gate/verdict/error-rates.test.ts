import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { type Random, seededRandom } from '../../core/async/random.ts';
import { fixtureFolder } from '../../core/package-folder.ts';
import { virtualClock } from '../../testing/simulated/virtual-clock.ts';
import { defaultMargin, screeningMargin, withMargin } from '../plan/margin.ts';
import { screened } from '../plan/plan.ts';
import { runGate } from '../run/run-gate.ts';
import {
  type SimulatedFault,
  type Simulation,
  simulatedPlan,
  simulatedRuns,
} from '../testing/simulated-gate.ts';

/** The RTO of one workload after one fault, in all samples of real gates of harmless changes. */
interface Recorded {
  readonly limitMs?: number;
  readonly rtoMs: readonly number[];
  /** On a busy host: how much of each time the host cannot explain. */
  readonly atLeastMs?: readonly number[];
}

const {
  systems,
  busySystems,
}: Record<'systems' | 'busySystems', Record<string, Recorded[]>> = JSON.parse(
  readFileSync(fixtureFolder('gate-times.json'), 'utf8'),
);

/**
 * Draws from the recorded times. A little noise makes two draws of the same value differ, as two
 * real samples would.
 */
const replayed = (
  { limitMs, rtoMs, atLeastMs }: Recorded,
  random: Random,
  change = (ms: number) => ms,
): SimulatedFault => ({
  limitMs,
  costs: ({ arm }) => {
    const picked = random.pick(rtoMs);
    const noise = 100 * random.next();
    const changed = (ms: number) => (arm === 'candidate' ? change(ms) : ms);
    const least = atLeastMs?.[rtoMs.indexOf(picked)] ?? picked;
    const isImprecise = picked - least > RESOLUTION_MS;
    return { rtoMs: changed(picked + noise), isImprecise, atLeastMs: changed(least) };
  },
});

/** The recorded samples of an idle host are this precise. */
const RESOLUTION_MS = 100;

/** Stands in for the budget, with which this test would take many minutes. */
const PAIRS = 30;

/** The share of whole gates with each verdict, in percent. */
async function verdictsOf(
  gates: readonly (readonly SimulatedFault[])[],
  mode: 'thorough' | 'default' = 'thorough',
  runs?: Simulation['runs'],
) {
  const counts = { pass: 0, fail: 0, unknown: 0, error: 0 };
  for (const faults of gates) {
    const simulation = { scenarios: { a: faults }, capacity: 2, ...(runs && { runs }) };
    const clock = virtualClock();
    const whole = simulatedPlan(simulation, { pairs: PAIRS });
    const plan =
      mode === 'thorough'
        ? whole
        : { ...whole, margin: screeningMargin, sampling: screened(whole.sampling) };
    const runner = simulatedRuns(simulation, clock);
    counts[(await clock.run(() => runGate({ plan, clock, runner }))).judgement.kind] += 1;
  }
  const percent = (count: number) => Math.round((1_000 * count) / gates.length) / 10;
  return { gates: gates.length, pass: percent(counts.pass), fail: percent(counts.fail) };
}

const times = <T>(count: number, all: readonly T[]): T[] => Array(count).fill(all).flat();
const limited = Object.values(systems)
  .flat()
  .filter(({ limitMs }) => limitMs !== undefined);

test('with --thorough, an unchanged system fails in at most 5 of 100 gates, and passes in at least 90', async () => {
  const random = seededRandom(1, 'unchanged');
  const gates = times(20, Object.values(systems));
  const found = await verdictsOf(gates.map((all) => all.map((one) => replayed(one, random))));
  expect(found.fail).toBeLessThanOrEqual(5);
  expect(found.pass).toBeGreaterThanOrEqual(90);
  expect(found).toMatchInlineSnapshot(`
    {
      "fail": 0,
      "gates": 140,
      "pass": 100,
    }
  `);
}, 120_000);

// Each gate has only this fault, without its limit. Other faults and the limit could only prevent a
// pass.
test('with --thorough, a time that is worse by just the margin passes in at most 5 of 100 gates', async () => {
  const random = seededRandom(1, 'at the margin');
  const atMargin = (ms: number) => withMargin(defaultMargin, ms);
  const found = await verdictsOf(
    times(15, limited).map((one) => [replayed({ ...one, limitMs: 1e9 }, random, atMargin)]),
  );
  expect(found.pass).toBeLessThanOrEqual(5);
  expect(found).toMatchInlineSnapshot(`
    {
      "fail": 1.9,
      "gates": 375,
      "pass": 1.9,
    }
  `);
}, 120_000);

test('with --thorough, a doubled failover of 2 s or more fails in at least 95 of 100 gates', async () => {
  const random = seededRandom(1, 'doubled');
  const failovers = limited.filter(({ rtoMs }) => Math.min(...rtoMs) >= 2_000);
  const found = await verdictsOf(
    times(10, failovers).map((one) => [replayed(one, random, (ms) => 2 * ms)]),
  );
  expect(found.fail).toBeGreaterThanOrEqual(95);
  expect(found).toMatchInlineSnapshot(`
    {
      "fail": 100,
      "gates": 220,
      "pass": 0,
    }
  `);
}, 120_000);

const all = [...Object.values(systems), ...Object.values(busySystems)];

test('by default, an unchanged system passes in at least 97 of 100 gates, and fails in at most 1', async () => {
  const random = seededRandom(1, 'unchanged by default');
  const gates = times(50, all).map((faults) => faults.map((one) => replayed(one, random)));
  const found = await verdictsOf(gates, 'default');
  expect(found.pass).toBeGreaterThanOrEqual(97);
  expect(found.fail).toBeLessThanOrEqual(1);
  expect(found).toMatchInlineSnapshot(`
    {
      "fail": 0,
      "gates": 500,
      "pass": 99.4,
    }
  `);
}, 120_000);

// A wide limit catches nothing by itself, and gives the largest margin.
test('by default, a doubled failover of 2 s or more passes in at most 2 of 100 gates, also with a wide limit', async () => {
  const random = seededRandom(1, 'doubled by default');
  const failovers = all
    .flat()
    .filter(({ limitMs, rtoMs }) => limitMs !== undefined && Math.min(...rtoMs) >= 2_000);
  const doubled = (some: readonly Recorded[]) =>
    verdictsOf(
      times(40, some).map((one) => [replayed(one, random, (ms) => 2 * ms)]),
      'default',
    );
  const own = await doubled(failovers);
  const wide = await doubled(failovers.map((one) => ({ ...one, limitMs: 600_000 })));
  expect(Math.max(own.pass, wide.pass)).toBeLessThanOrEqual(2);
  expect({ own, wide }).toMatchInlineSnapshot(`
    {
      "own": {
        "fail": 99.3,
        "gates": 1120,
        "pass": 0.4,
      },
      "wide": {
        "fail": 97.4,
        "gates": 1120,
        "pass": 0.9,
      },
    }
  `);
}, 120_000);

/** A server that flushes once a second loses a random share of a second's writes. The candidate's second is longer. */
function lossGates(factor: number): SimulatedFault[][] {
  const random = seededRandom(1, `loss times ${factor}`);
  const costs: SimulatedFault['costs'] = ({ arm }) => ({
    rtoMs: 6_000,
    lost: Math.ceil(100 * random.next() * (arm === 'candidate' ? factor : 1)),
  });
  return times(200, [[{ limitMs: 20_000, costs }]]);
}

test('by default, a random loss passes if it is unchanged, and seldom if it has grown', async () => {
  const same = await verdictsOf(lossGates(1), 'default');
  const twice = await verdictsOf(lossGates(2), 'default');
  const fivefold = await verdictsOf(lossGates(5), 'default');
  expect(same.pass).toBeGreaterThanOrEqual(97);
  expect(same.fail).toBeLessThanOrEqual(1);
  expect(fivefold.pass).toBeLessThanOrEqual(2);
  expect({ same, twice, fivefold }).toMatchInlineSnapshot(`
    {
      "fivefold": {
        "fail": 99,
        "gates": 200,
        "pass": 1,
      },
      "same": {
        "fail": 0,
        "gates": 200,
        "pass": 100,
      },
      "twice": {
        "fail": 68.5,
        "gates": 200,
        "pass": 27,
      },
    }
  `);
}, 120_000);

test('by default, a doubled random loss passes in at most 5 of 100 gates if the nodes report other durability settings', async () => {
  const runs: Simulation['runs'] = ({ arm }) => ({ durability: { db: arm } });
  const same = await verdictsOf(lossGates(1), 'default', runs);
  const twice = await verdictsOf(lossGates(2), 'default', runs);
  expect(same.pass).toBeGreaterThanOrEqual(90);
  expect(same.fail).toBeLessThanOrEqual(1);
  expect(twice.pass).toBeLessThanOrEqual(5);
  expect({ same, twice }).toMatchInlineSnapshot(`
    {
      "same": {
        "fail": 0,
        "gates": 200,
        "pass": 94.5,
      },
      "twice": {
        "fail": 84,
        "gates": 200,
        "pass": 5,
      },
    }
  `);
}, 120_000);
