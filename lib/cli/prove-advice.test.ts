import { expect, test } from 'vitest';
import type { Comparison } from '../gate/comparison.ts';
import type { TrialFinding } from '../statistics/trial-findings.ts';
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
    expect(
      shownBy({ kind, because: '', comparisons: [one] }, { trials: [], leftToSite: ['of a site'] })
        .holds,
    ).toBe(holds);
  },
);

const faster = { kind: 'pass', because: 'of a site', comparisons: [compared(-1_200)] } as const;

test('what the gate leaves to the site is kept, and says so', () => {
  expect(
    shownBy({ ...faster, kind: 'unknown' }, { trials: [], leftToSite: ['of a site'] }),
  ).toEqual({ holds: true, because: expect.stringContaining('the gate says unknown: of a site') });
});

test.each([
  ['baseline', true],
  ['candidate', false],
] as const)('where the %s has lost a write, kept is %s', (arm, holds) => {
  const findings = [{ measure: { name: 'lost-writes' }, span: { atLeast: 1 } } as TrialFinding];
  expect(shownBy(faster, { trials: [{ arm, findings }], leftToSite: [] }).holds).toBe(holds);
});
