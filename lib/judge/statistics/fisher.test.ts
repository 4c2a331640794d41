import { expect, test } from 'vitest';
import { fisher } from './fisher.ts';

const of = (events: number, n: number) => ({ events, n });

test.each([
  // Fisher's tea-tasting experiment: 4 of 4 cups identified, and 3 of 4.
  [of(0, 4), of(4, 4), 1 / 70],
  [of(1, 4), of(3, 4), 17 / 70],
  // By hand: C(5,4) / C(10,4).
  [of(0, 5), of(4, 5), 5 / 210],
])('Fisher: %j against %j is %d', (before, after, expected) => {
  expect(fisher(before, after)).toBeCloseTo(expected, 12);
});

test('equal rates, or no events, show no difference', () => {
  expect(fisher(of(3, 3), of(3, 3))).toBeCloseTo(1);
  expect(fisher(of(0, 5), of(0, 5))).toBe(1);
  expect(fisher(of(0, 0), of(5, 5))).toBe(1);
});
