import { expect, test } from 'vitest';
import { distinct, median, sum } from './lists.ts';

const NEVER = Number.POSITIVE_INFINITY;

test.for([
  [[1, 3], 2],
  [[10, 9, 100], 10],
  [[NEVER, 1, 2], 2],
  [[1, NEVER], NEVER],
  [[NEVER, 1, NEVER], NEVER],
  [[], 0],
] as const)('the median of %o is %d', ([values, expected]) => {
  expect(median(values)).toBe(expected);
});

test('a caller can choose the median of no values', () => {
  expect(median([], Number.NaN)).toBeNaN();
});

test('a sum adds numbers, or a number of each item', () => {
  expect([sum([]), sum([1, 2]), sum(['ab', 'cde'], ({ length }) => length)]).toEqual([0, 3, 5]);
});

test('the last item with a key takes the place of the first', () => {
  expect(distinct([2, 1, 2])).toEqual([2, 1]);
  expect(distinct(['a', 'bb', 'c'], ({ length }) => length)).toEqual(['c', 'bb']);
});
