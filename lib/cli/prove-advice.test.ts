import { expect, test } from 'vitest';
import type { Comparison } from '../gate/comparison.ts';
import { shownBy } from './prove-advice.ts';

const compared = (atMost: number, name = 'rto.all') =>
  ({
    measure: { name },
    subject: { workload: 'set', blow: 0 },
    interval: { atLeast: -3_000, atMost },
  }) as Comparison;

test.each([
  ['pass', compared(-1_200), true],
  ['pass', compared(100), false],
  ['pass', compared(-1_200, 'rto.redundancy'), false],
  ['unknown', compared(-1_200), false],
  ['fail', compared(-1_200), false],
] as const)(
  'advice is kept where the gate passes it and an outage is shorter: %#',
  (kind, one, holds) => {
    expect(shownBy({ kind, because: '', comparisons: [one] }).holds).toBe(holds);
  },
);
