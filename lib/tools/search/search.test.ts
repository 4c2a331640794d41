import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { HarnessError } from '../../core/errors/errors.ts';
import { powerCycle } from '../../faults/power/power-cycle.ts';
import { kill } from '../../faults/process/kill.ts';
import { rto } from '../../judge/measures/assertions.ts';
import { ofFault } from '../../judge/verdict/assertion-modifiers.ts';
import type { Report } from '../../judge/verdict/report.ts';
import { faultsOf, type Scenario, withSchedule } from '../../model/scenario/scenario.ts';
import { afterPrevious, afterRecovery, at } from '../../model/scenario/schedule.ts';
import { named, one, role } from '../../model/scenario/target.ts';
import {
  type Flaws,
  inTurn,
  reportInMemory,
  searchInMemory,
  toyPromise,
} from '../../testing/simulated/search-in-memory.ts';
import type { ToySettings } from '../../testing/simulated/toy-cluster.ts';
import { scenarioOfSchedule } from './explore.ts';
import { ScheduleGenerator } from './generate.ts';
import { parseRepeats } from './repeats.ts';
import { exploreExitCode } from './report/explore.ts';
import { pinned, shrink } from './shrink.ts';

test('a correct cluster has no finding, and the search goes on to faults in its recoveries', async () => {
  const found = await searchInMemory({ defect: 'none' }, { seed: 7, runs: 9 });
  const { runs, endedBy, findings, coverage, moments } = found;
  expect({ endedBy, findings, exit: exploreExitCode(found) }).toEqual({
    endedBy: 'time',
    findings: [],
    exit: 0,
  });
  expect(runs).toHaveLength(9);
  expect(coverage.rows.every(({ tried }) => (tried['all well'] ?? 0) > 0)).toBe(true);
  expect(coverage.rows.some(({ tried }) => (tried['not yet back'] ?? 0) > 0)).toBe(true);
  expect(moments.hit.length).toBeGreaterThan(10);
  // These lines come on a timer, so they mark no stage of a recovery.
  expect(moments.hit.join()).not.toMatch(/GET \/metrics|evicted|checkpoint|expired/);
});

test.each<[string, Partial<ToySettings>, string]>([
  ['late replication', { replication: 'late' }, 'lost-writes'],
  ['split brain', { primaries: 'two' }, 'two-primaries'],
  ['an election that never comes', { recovery: 'never' }, 'longest-outage'],
  ['writes that failed and are there', { failedWrites: 'applies' }, 'phantoms'],
])('%s is found, shrunk to one fault, and confirmed', async (_, dials, measure) => {
  for (const seed of [1, 2]) {
    const { findings, endedBy } = await searchInMemory({ dials }, { seed, runs: 30 });
    expect(endedBy).toBe('violation');
    expect(findings).toMatchObject([
      {
        measures: expect.arrayContaining([measure]),
        faults: [expect.any(String)],
        status: 'confirmed',
        failed: 3,
      },
    ]);
  }
});

test('a defect with a narrow moment is found, and its saved scenario fails at that moment', async () => {
  const saved: Scenario[] = [];
  const flaws: Flaws = { defect: 'directory-not-synced' };
  const { findings } = await searchInMemory(flaws, {
    seed: 1,
    runs: 60,
    save: ({ scenario }) => ({ file: `${saved.push(scenario)}.yaml` }),
  });
  expect(findings).toMatchObject([{ status: 'confirmed', file: '1.yaml' }]);
  expect(findings[0]?.likelyCause.join()).toContain('there is no snapshot');
  const [scenario] = saved;
  if (scenario === undefined) throw new Error('nothing was saved');
  expect(scenario.schedule.map(({ event }) => event !== undefined)).toEqual([false, true]);
  expect((await reportInMemory(scenario, 99, flaws)).verdict.kind).toBe('fail');
  expect((await reportInMemory(scenario, 99, { defect: 'none' })).verdict.kind).toBe('pass');
});

test('a search that goes on has one finding for each cause, with all its schedules', async () => {
  const dials = { replication: 'late' } as const;
  const { findings, runs } = await searchInMemory(
    { dials },
    { seed: 2, runs: 40, afterFinding: 'continue' },
  );
  const failed = runs.filter(({ verdict }) => verdict === 'fail').map(({ index }) => index);
  expect(
    findings.flatMap(({ schedules }) => schedules).toSorted((one, other) => one - other),
  ).toEqual(failed);
  expect(failed.length).toBeGreaterThan(findings.length);
  // Kills, stops and power cuts of the primary all lose writes.
  expect(findings.filter(({ faults }) => faults.length === 1)).toHaveLength(1);
});

test('a waived failure is no finding', async () => {
  const waivers = [{ measure: 'lost-writes', reason: 'Replication is asynchronous.' }];
  const promise = { ...toyPromise(), waivers };
  const flaws = { dials: { replication: 'late' } } as const;
  expect((await searchInMemory(flaws, { seed: 1, runs: 3 })).findings).toHaveLength(1);
  const { findings, runs } = await searchInMemory(flaws, { seed: 1, runs: 3, promise });
  expect([findings, runs[0]?.waived]).toEqual([[], ['lost-writes']]);
});

test('a violation at the end of the budget is a finding, and says that it is not confirmed', async () => {
  const found = await searchInMemory({ dials: { replication: 'late' } }, { seed: 1, runs: 1 });
  expect(found.findings).toMatchObject([{ status: 'unfinished', failed: 1, runs: 1 }]);
  expect([found.tookMs, exploreExitCode(found)]).toEqual([1, 1]);
});

test('a violation that does not show again has that rate', async () => {
  let count = 0;
  const run = inTurn((scenario, seed) => {
    count += 1;
    return reportInMemory(scenario, seed, count === 1 ? { dials: { replication: 'late' } } : {});
  });
  const { findings } = await searchInMemory({}, { seed: 1, runs: 1, run });
  expect(findings).toMatchObject([{ status: 'rare', failed: 1, runs: 6 }]);
});

test('the rate counts the run that passed while its scenario was shrunk', async () => {
  let count = 0;
  const run = inTurn((scenario, seed) => {
    count += 1;
    return reportInMemory(scenario, seed, count === 2 ? {} : { dials: { replication: 'late' } });
  });
  const { findings } = await searchInMemory({}, { seed: 1, runs: 1, run });
  expect(findings).toMatchObject([{ status: 'confirmed', failed: 3, runs: 4 }]);
});

test('work shards run different schedules, and try different moments first', async () => {
  const shard = (rest: number) =>
    searchInMemory({ defect: 'none' }, { seed: 5, runs: 5, isOwn: (index) => index % 2 === rest });
  const [even, odd] = [await shard(0), await shard(1)];
  expect(even.runs.map(({ index }) => index)).toEqual([0, 2, 4, 6, 8]);
  expect(odd.runs.map(({ index }) => index)).toEqual([1, 3, 5, 7, 9]);
  expect(Math.min(even.moments.hit.length, odd.moments.hit.length)).toBeGreaterThan(3);
  expect(even.moments.hit.filter((key) => odd.moments.hit.includes(key))).toEqual([]);
});

test('runs that cannot be carried out end a search without a finding', async () => {
  const search = (run: () => Promise<Report>) =>
    searchInMemory({}, { seed: 1, runs: 1, run: inTurn(run) });
  const sound = await reportInMemory(scenarioOfFirst(), 1, {});
  const broken = { ...sound, verdict: { ...sound.verdict, kind: 'error' as const } };
  const three = await search(async () => broken);
  expect(three).toMatchObject({ endedBy: 'errors', findings: [] });
  expect(three.runs).toHaveLength(3);

  let begun = 0;
  const later = await search(async () => {
    begun += 1;
    if (begun > 1) throw new HarnessError('ENGINE', 'Docker is gone', { hint: '' });
    return sound;
  });
  expect(later).toMatchObject({ endedBy: 'errors', findings: [] });
  expect(later.runs.map(({ verdict }) => verdict)).toEqual(['pass', 'error']);
  expect(later.runs.at(-1)?.because).toBe('Docker is gone');
});

function scenarioOfFirst(): Scenario {
  const promise = toyPromise();
  const made = new ScheduleGenerator(promise, 1).next(0);
  if (made === undefined) throw new Error('no schedule');
  return scenarioOfSchedule(promise, made);
}

const shrunkIn = (flaws: Flaws, scenario: Scenario, measure: string, repeats = '1') =>
  shrink({
    scenario,
    seed: 1,
    repeats: parseRepeats(repeats),
    violation: { measures: [measure], because: '' },
    run: inTurn((candidate, seed) => reportInMemory(candidate, seed, flaws)),
  });

test('a scenario that does not fail again is not shrunk', async () => {
  const scenario = scenarioOfFirst();
  expect(await shrunkIn({}, scenario, 'lost-writes', '2/3')).toMatchObject({
    outcome: 'not-shown',
    runs: 2,
    scenario,
  });
});

test('a failure of another measure does not count as the same violation', async () => {
  const flaws = { dials: { replication: 'late' } } as const;
  expect((await shrunkIn(flaws, scenarioOfFirst(), 'lost-writes')).outcome).toBe('shrunk');
  expect((await shrunkIn(flaws, scenarioOfFirst(), 'two-primaries')).outcome).toBe('not-shown');
});

test('a fault that fails at any moment is shrunk to one without its event', async () => {
  const schedule = [
    at(1_000, kill({ downFor: 2_000 }), named('toy-3')),
    afterRecovery(kill({ downFor: 2_000 }), role('replica')),
    afterPrevious(powerCycle({ offFor: 4_000 }), role('primary'), { event: { role: 'replica' } }),
  ];
  const { scenario } = await shrunkIn(
    { dials: { replication: 'late' } },
    { ...scenarioOfFirst(), schedule },
    'lost-writes',
  );
  expect(scenario.schedule).toEqual([
    {
      ...afterRecovery(powerCycle({ offFor: 1 }), role('primary')),
      fault: expect.objectContaining({ kind: 'power-cycle' }),
    },
  ]);
});

test('a fault that was not verified does not count as tried', async () => {
  const found = await searchInMemory({ dials: { faults: 'ignored' } }, { seed: 3, runs: 4 });
  expect(found.runs.map(({ verdict }) => verdict)).toEqual(Array(4).fill('unknown'));
  expect([found.coverage.triedCells, found.findings, exploreExitCode(found)]).toEqual([0, [], 2]);
});

test('the choices of the seed stay the same when another fault is dropped', async () => {
  await fc.assert(
    fc.property(fc.integer({ min: 1, max: 2 ** 31 - 1 }), (seed) => {
      const fault = kill({ downFor: 1_000 });
      const schedule = [1_000, 9_000, 17_000].map((time) => at(time, fault, one()));
      const scenario = { ...scenarioOfFirst(), schedule, expect: [ofFault(3, rto.all.atMost(1))] };
      const whole = pinned(scenario, seed);
      const [first, , last] = faultsOf(whole);
      if (first === undefined || last === undefined) throw new Error('no faults');
      const less = withSchedule(whole, [first, last]);
      expect(pinned(less, seed + 1).schedule).toEqual([first.injection, last.injection]);
      expect(last.injection).toMatchObject({
        jitterMs: 0,
        target: { selection: { select: 'named' } },
      });
      // The assertions on a fault are dropped with it.
      expect(less.expect).toEqual([ofFault(2, rto.all.atMost(1))]);
      expect(withSchedule(whole, [first]).expect).toEqual([]);
    }),
  );
});
