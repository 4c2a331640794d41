import { expect, test } from 'vitest';
import { clustersCarried } from './clusters-carried.ts';

const look = (processors: number, pieceMs: number | undefined) => ({
  ...{ processors, pieceMs },
  ...{ takenPercent: 0, takers: [], givenPercent: 0 },
});

test.each([
  [2, 9, 5],
  [2, 14, 3],
  [2, 20, 2],
  [8, 20, 9],
  [2, undefined, 2],
])(
  '%d processors that take %s ms for a piece of work carry %d',
  (processors, pieceMs, clusters) => {
    expect(clustersCarried([look(processors, pieceMs)])).toBe(clusters);
  },
);

test('neither a slow moment nor a fast one decides', () => {
  const looks = [undefined, 9, 14, 30, 11].map((pieceMs) => look(2, pieceMs));
  expect(clustersCarried(looks)).toBe(3);
});

test('a kernel that does not tell sets no limit', () => {
  expect(clustersCarried([undefined, undefined, undefined])).toBe(Infinity);
});
