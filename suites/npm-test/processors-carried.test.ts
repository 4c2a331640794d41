import { expect, test } from 'vitest';
import { processorsCarried } from './processors-carried.ts';

test.each([
  [2, 9, 1.56],
  [2, 6, 1.56],
  [2, 18, 0.78],
  [8, 18, 3.12],
  [2, undefined, 0],
])(
  '%d processors that take %s ms for a piece of work carry a demand of %d',
  (processors, pieceMs, demand) => {
    expect(processorsCarried({ processors, pieceMs })).toBeCloseTo(demand);
  },
);
