import { expect, test } from 'vitest';
import { clustersCarried } from './clusters-carried.ts';

test.each([
  [2, 9, 5],
  [2, 14, 3],
  [2, 20, 2],
  [8, 20, 9],
  [2, undefined, 2],
])(
  '%d processors that take %s ms for a piece of work carry %d',
  (processors, pieceMs, clusters) => {
    expect(
      clustersCarried({ processors, pieceMs, takenPercent: 0, takers: [], givenPercent: 0 }),
    ).toBe(clusters);
  },
);
