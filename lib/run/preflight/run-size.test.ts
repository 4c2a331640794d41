import { statfsSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { temporaryFolder } from '../../core/testing/temporary-folder.ts';
import { seconds } from '../../core/text/duration.ts';
import { load } from '../../faults/steps/load.ts';
import { storedLine } from '../../history/history.ts';
import type { Scenario } from '../../model/scenario/scenario.ts';
import { at } from '../../model/scenario/schedule.ts';
import { all } from '../../model/scenario/target.ts';
import { runInMemory } from '../../testing/simulated/run-in-memory.ts';
import { healthySettings, ToyCluster } from '../../testing/simulated/toy-cluster.ts';
import { toyTopology } from '../../testing/simulated/toy-system.ts';
import { virtualClock } from '../../testing/simulated/virtual-clock.ts';
import { listAppend } from '../../workloads/list-append.ts';
import { set } from '../../workloads/set.ts';
import { checkScenario } from './check-scenario.ts';
import { checkOperations, historyMiBOf, lackOfSpace, operationsOf } from './run-size.ts';

const HOUR = seconds(3_600);
const toy = () => toyTopology(new ToyCluster(['a', 'b', 'c'], virtualClock(), healthySettings));

const soak = (watchMs: number, options = {}, more: Partial<Scenario> = {}): Scenario => ({
  name: 'night',
  title: 'A night',
  topology: toy(),
  workloads: [set({ on: 'toy', ...options })],
  schedule: [],
  expect: [],
  timing: { watchMs },
  ...more,
});

test('the predicted size of a history is more than that of the simulated cluster, whose lines are short, but not twice as much', async () => {
  const scenario = soak(seconds(300), { readEvery: 0 });
  const { history } = await runInMemory({ workloads: scenario.workloads, timing: scenario.timing });
  const mib =
    Iterator.from(history.events).reduce((all, one) => all + storedLine(one).length, 0) / 2 ** 20;
  expect(historyMiBOf(scenario) / mib).toBeGreaterThan(1);
  expect(historyMiBOf(scenario) / mib).toBeLessThan(2);
}, 120_000);

test('a history that does not fit is refused with both numbers, also if its folder is new', () => {
  const reports = join(temporaryFolder(), 'new', 'reports');
  expect(lackOfSpace(soak(seconds(10)), reports)).toBeUndefined();
  const { bavail, bsize } = statfsSync(join(reports, '..', '..'));
  // An hour takes more than 100 MB.
  expect(lackOfSpace(soak((HOUR * bavail * bsize) / 1e8 + HOUR), reports)?.message).toMatch(
    /night does not fit on the disk of .*reports: [\d.]+ [MG]iB available, about [\d.]+ [MG]iB needed$/,
  );
});

test('the operations follow the changes of the load', () => {
  const schedule = [
    at(seconds(10), load({ workload: 'set', ratePerSecond: 5_000 }), all()),
    at(seconds(20), load({ workload: 'set', action: 'stop' }), all()),
  ];
  const scenario = soak(HOUR, {}, { schedule, timing: { watchMs: HOUR, steadyMs: seconds(1) } });
  expect(scenario.workloads.map((one) => operationsOf(one, scenario))).toEqual([51_100]);
});

test('a load that is too long to be judged is refused', () => {
  expect(() => checkScenario(soak(10 * HOUR, { ratePerSecond: 1_000 }))).not.toThrow();
  expect(() => checkScenario(soak(10 * HOUR, { ratePerSecond: 2_000 }))).toThrow(
    /^workload set: expected at most 40,000,000 operations, found 72,0/,
  );
  const workloads = [listAppend({ on: 'toy' })];
  expect(() => checkOperations(soak(10 * HOUR, {}, { workloads }))).toThrow('at most 2,000,000');
});

test('a large set that can only be read whole is refused, unless it is read only at the end', () => {
  const topology = toy();
  const systems = topology.systems.map((system) => {
    const { readsRanges: _, ...whole } = system.dataModels['set'] ?? expect.unreachable();
    return { ...system, dataModels: { set: whole } };
  });
  const own = { topology: { ...topology, systems } };
  expect(() => checkScenario(soak(seconds(900), {}, own))).not.toThrow();
  expect(() => checkScenario(soak(HOUR, {}, own))).toThrow(
    'each read of toy returns the whole set',
  );
  expect(() => checkScenario(soak(HOUR, { readEvery: 0 }, own))).not.toThrow();
});
