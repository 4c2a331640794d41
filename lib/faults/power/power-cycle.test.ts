import { expect, test } from 'vitest';
import { seededRandom } from '../../core/async/random.ts';
import { fateOf, proofOfCache } from './power-cycle.ts';

const fates = (cache: Parameters<typeof fateOf>[0]) =>
  Array.from({ length: 30 }, (_, seed) => fateOf(cache, seededRandom(seed, 'drive')));

test('the seed chooses reproducibly between keeping nothing and some, and never keeps all', () => {
  expect(new Set(fates('any').map((fate) => fate?.keptPercent))).toEqual(new Set([0, 50]));
  expect(fates('any')).toEqual(fates('any'));
});

test('an explicit cache setting is always used, and a battery loses nothing', () => {
  expect(new Set(fates('lost').map((fate) => fate?.keptPercent))).toEqual(new Set([0]));
  expect(new Set(fates('torn').map((fate) => fate?.seed)).size).toBe(30);
  expect(new Set(fates('battery'))).toEqual(new Set([undefined]));
});

test.each([
  [0, { heldSectors: 9, lostSectors: 9 }, true],
  [0, { heldSectors: 9, lostSectors: 8 }, false],
  [50, { heldSectors: 9, lostSectors: 4 }, true],
  [50, undefined, false],
])('a drive that keeps %i %% and reports %o is proven: %s', (keptPercent, loss, holds) => {
  expect(proofOfCache('one', { keptPercent, seed: 1 }, loss).holds).toBe(holds);
});
