import { expect, test } from 'vitest';
import { seconds } from '../../core/duration.ts';
import type { FaultSpec } from '../../core/fault.ts';
import type { Scenario } from '../../core/scenario.ts';
import { at } from '../../core/schedule.ts';
import { all, one, role, rolling, type Target } from '../../core/target.ts';
import { kill } from '../../faults/kill.ts';
import { partition } from '../../faults/partition.ts';
import { powerCycle } from '../../faults/power-cycle.ts';
import { galera } from '../../systems/galera/index.ts';
import { mostTellingFirst } from './most-telling-first.ts';

const scenario = (name: string, fault: FaultSpec, target: Target): Scenario => ({
  ...{ name, title: '', topology: galera({ nodes: 3 }), workloads: [], expect: [] },
  schedule: [at(0, fault, target)],
});
const off = powerCycle({ offFor: seconds(5) });
const scenarios = [
  scenario('killed', kill({ downFor: seconds(5) }), one()),
  scenario('rolling', off, rolling(all())),
  scenario('all', off, all()),
  scenario('cut off', partition({ shape: 'isolate', lasts: seconds(5) }), role('primary')),
];
const foretold = (longer?: string) =>
  scenarios.map((scenario) => ({
    scenario,
    times: [
      {
        ...{ scenario: scenario.name, blow: 0, workload: 'set' },
        of: {
          baseline: { minMs: 0, maxMs: 5_000, parts: [] },
          candidate: { minMs: 0, maxMs: scenario.name === longer ? 9_000 : 5_000, parts: [] },
        },
      },
    ],
  }));
const setting = { system: 'galera', knob: 'flush', value: '1', loses: 'nothing' };
const changed = [{ system: 'galera', knob: 'flush', before: setting, after: setting }];

test('scenarios keep their order where nothing is foretold', () => {
  expect(mostTellingFirst(foretold(), [])).toEqual(['killed', 'rolling', 'all', 'cut off']);
});

test('what should take longer comes first', () => {
  expect(mostTellingFirst(foretold('all'), [])).toEqual(['all', 'killed', 'rolling', 'cut off']);
});

test('where less is safe, what the others don’t have comes before the rest', () => {
  expect(mostTellingFirst(foretold(), changed)).toEqual(['all', 'cut off', 'killed', 'rolling']);
  expect(mostTellingFirst(foretold('rolling'), changed)[0]).toBe('rolling');
});
