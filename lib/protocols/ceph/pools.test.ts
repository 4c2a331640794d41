import { expect, test } from 'vitest';
import { choosePools, type DumpedPool, poolsFor } from './pools.ts';

const pool = (name: string, own: Partial<DumpedPool> = {}): DumpedPool => ({
  pool_name: name,
  type: 1,
  size: 3,
  min_size: 2,
  crush_rule: 0,
  tier_of: -1,
  application_metadata: {},
  ...own,
});

const all = [
  pool('.mgr', { size: 2 }),
  pool('logs'),
  pool('volumes', { application_metadata: { rbd: {} } }),
  pool('scratch', { size: 1, min_size: 1 }),
  pool('strict', { min_size: 3 }),
  pool('ssd', { crush_rule: 1 }),
  pool('cache', { crush_rule: 2, tier_of: 3 }),
  pool('archive', { type: 3 }),
];

test.for([
  ['objects', undefined, ['volumes', 'scratch', 'strict', 'ssd', 'archive']],
  ['block', undefined, ['volumes', 'scratch', 'strict', 'ssd']],
  ['objects', ['logs', 'volumes'], ['logs', 'volumes']],
] as const)('%s with the pools %j goes to %j', ([use, named, expected]) => {
  expect(poolsFor(choosePools(all, named), use).map(({ pool }) => pool)).toEqual(expected);
});
