import { expect, test } from 'vitest';
import { type Random, seededRandom } from '../../core/async/random.ts';
import { capitalAfter, separationProbability } from './sequential.ts';

test('clear wins multiply the capital, and a tie leaves it unchanged', () => {
  const [first, second, third] = capitalAfter([
    { low: 1, high: 2 },
    { low: 5, high: 5 },
    { low: 3, high: Number.POSITIVE_INFINITY },
  ]);
  expect(first).toBeCloseTo(0.7 * 1.9 + 0.3 * 1.5);
  expect(second).toBe(first);
  expect(third).toBeCloseTo(0.7 * 1.9 ** 2 + 0.3 * 1.5 ** 2);
});

test.each([
  [1, 2],
  [100, 103],
  [0, Number.POSITIVE_INFINITY],
  [-50, 10],
])('the bet on %d and %d is fair: both orders together leave the capital as it is', (low, high) => {
  const [won = 0] = capitalAfter([{ low, high }]);
  const [lost = 0] = capitalAfter([{ low: high, high: low }]);
  expect((won + lost) / 2).toBeCloseTo(1, 10);
});

test.each<[string, (random: Random) => number]>([
  ['uniform', ({ next }) => next()],
  ['two modes', ({ next }) => (next() < 0.5 ? 1 : 9) + next() / 100],
  ['a long tail', ({ next }) => 1 / next() ** 2],
])(
  'checked after each of 100 pairs, the capital reaches 20 in at most 5 of 100 runs: %s',
  (name, draw) => {
    const random = seededRandom(1, name);
    const reached = Array.from({ length: 1_000 }, () => {
      const pairs = Array.from({ length: 100 }, () => ({ low: draw(random), high: draw(random) }));
      return Math.max(...capitalAfter(pairs)) >= 20;
    });
    expect(reached.filter(Boolean).length).toBeLessThanOrEqual(50);
  },
);

test('four values above four others have a probability of 1 in 70', () => {
  expect(1 / separationProbability(4, 4)).toBeCloseTo(70);
  expect(1 / separationProbability(5, 7)).toBeCloseTo(792);
  expect(924 * separationProbability(6, 6, 1)).toBeCloseTo(7);
});
