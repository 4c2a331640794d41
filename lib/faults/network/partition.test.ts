import { expect, test } from 'vitest';
import { cutOf, firstToCut } from './partition.ts';

const machines = ['a', 'b', 'c'].map((name) => ({ name }));

test.for([
  [{ clients: 'with-others' }, 'a'],
  [{ clients: 'with-targets' }, 'bc'],
  [{ clients: 'everywhere' }, 'abc'],
  [{ shape: 'custom', cuts: 'a <> clients; b <> c' }, 'abc'],
] as const)('a partition of a with %j first takes effect on %s', ([settings, first]) => {
  const usual = { shape: 'isolate', direction: 'both', clients: 'everywhere', cuts: '' } as const;
  const cut = cutOf({ ...usual, ...settings }, ['a'], ['b', 'c']);
  expect(firstToCut(machines, cut).map(({ name }) => name)).toEqual([...first]);
});
