import { expect, test } from 'vitest';
import { powerCycle } from '../../faults/power/power-cycle.ts';
import { kill } from '../../faults/process/kill.ts';
import { write } from '../../faults/steps/write.ts';
import type { Scenario } from '../../model/scenario/scenario.ts';
import { faultsOf, withSchedule } from '../../model/scenario/scenario.ts';
import { at } from '../../model/scenario/schedule.ts';
import { all } from '../../model/scenario/target.ts';
import { healthySettings, ToyCluster } from '../../testing/simulated/toy-cluster.ts';
import { toyStore, toySystem, toyTopology } from '../../testing/simulated/toy-system.ts';
import { virtualClock } from '../../testing/simulated/virtual-clock.ts';
import { set } from '../../workloads/set.ts';
import { checkScenario } from './check-scenario.ts';
import { needsWithData } from './data-size.ts';

/** Two nodes, on which a MiB takes two of disk and one of memory. */
function scenarioWith(preloadMiB: number, mib: number): Scenario {
  const clock = virtualClock();
  const cluster = new ToyCluster(['a', 'b'], clock, healthySettings);
  const system = { ...toySystem(cluster), preloadMiB, bulk: toyStore(new Map(), clock) };
  return {
    name: 'filled',
    title: 'Filled',
    topology: { ...toyTopology(cluster), systems: [system] },
    workloads: [],
    schedule: [at(0, write({ on: 'toy', mib }), all())],
    expect: [],
    timing: {},
  };
}

test('the data of every node counts for the medium that holds the disks', () => {
  const scenario = scenarioWith(70, 30);
  expect(needsWithData(scenario, 'memory')).toEqual({ memoryMiB: 600, diskMiB: 1_024 });
  expect(needsWithData(scenario, 'disk')).toEqual({ memoryMiB: 200, diskMiB: 1_424 });
});

test('a disk grows with the old data, and a write beyond it is refused with both numbers', () => {
  expect(() => checkScenario(scenarioWith(5_000, 500))).not.toThrow();
  expect(() => checkScenario(scenarioWith(100, 2_000))).toThrow(
    'disk of a: 2248 MiB available, 4200 MiB needed',
  );
});

test('a scenario stays valid if shrinking removes the write for which a fault lasts', () => {
  const plain = scenarioWith(1, 1);
  const fault = at(0, kill({ downFor: 300_000 }), all(), { until: 'written' });
  const whole = { ...plain, schedule: [fault, ...plain.schedule] };
  expect(withSchedule(whole, faultsOf(whole))).toEqual(whole);
  expect(() => checkScenario(withSchedule(whole, faultsOf(whole).slice(0, 1)))).not.toThrow();
});

test('the writes of a long run count, if a fault needs disks', () => {
  const soak = (fault: Scenario['schedule'][number]['fault']): Scenario => ({
    ...scenarioWith(0, 0),
    workloads: [set({ on: 'toy', ratePerSecond: 1_000 })],
    schedule: [at(0, fault, all())],
    timing: { watchMs: 36_000_000 },
  });
  expect(() => checkScenario(soak(kill({ downFor: 1_000 })))).not.toThrow();
  expect(() => checkScenario(soak(powerCycle({ offFor: 1_000 })))).toThrow(
    'disk of a: 2048 MiB available, 4394 MiB needed',
  );
});
