import { expect, test } from 'vitest';
import { lagBetween } from './watch.ts';

const nodes = (a: Record<string, number>, b: Record<string, number>) =>
  new Map([
    ['a', { objects: a }],
    ['b', { objects: b }],
  ]);

test('a write that is under way is no lag', () => {
  expect(lagBetween(nodes({ x: 1 }, { x: 1 }), nodes({ x: 2, y: 2 }, { x: 1 }))).toBeUndefined();
});

test('a node lags if it still lacks a version of the poll before', () => {
  const state = nodes({ x: 2, y: 2 }, { x: 1 });
  expect(lagBetween(state, state)).toBe('b lacks 2 objects');
});
