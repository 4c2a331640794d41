import { expect, test } from 'vitest';
import { all, one, primaries, role } from '../../core/model/target.ts';
import type { ServicePlan, Topology } from '../../core/model/topology.ts';
import { checkTarget } from './check-target.ts';

const plan = (system: string): ServicePlan => ({
  name: system,
  system,
  image: 'none',
  port: 1,
  environment: () => ({}),
  data: [],
  arguments: () => [],
  memoryMiB: 1,
});

const topology = (...systems: readonly (readonly string[])[]): Topology => ({
  name: 'test',
  settings: {},
  machines: systems.map((own, index) => ({
    name: `machine-${index + 1}`,
    services: own.map(plan),
  })),
  systems: [...new Set(systems.flat())].map((name) => ({
    name,
    form: async () => undefined,
    stop: async () => undefined,
    watch: () => {
      throw new Error('not watched here');
    },
    redundancy: () => ({ full: true, detail: '' }),
    vocabularies: {},
  })),
});

const shared = topology(['edge', 'redis'], ['edge', 'redis']);

test('a role on machines that two systems share must name its system', () => {
  expect(() => checkTarget(role('primary'), shared, 0)).toThrow(/fault 1: .*edge, redis/);
  expect(() => checkTarget(primaries(), shared, 1)).toThrow(/fault 2/);
  checkTarget(role('primary', { of: 'edge' }), shared, 0);
});

test('a target without a role is never ambiguous', () => {
  checkTarget(one(), shared, 0);
  checkTarget(all(), shared, 0);
});

test('on machines with one system each, a role refers to that system', () => {
  checkTarget(role('primary'), topology(['galera'], ['galera'], ['arbitrator']), 0);
});

test('a system that is not in the topology is rejected', () => {
  expect(() => checkTarget(one({ of: 'galera' }), shared, 0)).toThrow(/\(edge, redis\).*galera/);
});
