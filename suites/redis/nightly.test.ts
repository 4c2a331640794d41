import { expect } from 'vitest';
import type { Report } from '../../lib/index.ts';
import { fails, passes, test } from '../support/scenario-test.ts';
import { redisDiskFull, redisDiskReadOnly, redisHalfIll, redisLongStall } from './nightly.ts';

test(
  'a stalled replica causes no downtime, and no grey failure loses an element',
  passes(redisHalfIll),
);

test(
  'a primary with a stalled disk is replaced late, and resumes as a second primary',
  fails(redisLongStall, ['two-primaries']),
);

test('a primary whose disk is full is replaced like a dead one', passes(redisDiskFull));

test(
  'a primary whose disk becomes read-only is replaced like a dead one',
  passes(redisDiskReadOnly, { unless: refusedItsFile }),
);

/**
 * A Redis that rejects its append-only file stays down. That fails the run, and its data is
 * unknown.
 */
function refusedItsFile({ history, verdict }: Report): boolean {
  const refusal = history.events.of('log').find(({ line }) => line.includes('Bad file format'));
  if (refusal === undefined) return false;
  const unread = `no final read of ${refusal.machine} \\(live\\): [^,]*, ${refusal.machine} \\(restarted\\): [^,]*$`;
  expect(verdict).toMatchObject({ kind: 'fail', doubts: [] });
  expect(verdict.because).toContain(`down: ${refusal.machine}/redis since`);
  expect(verdict.judgements).toMatchObject([
    { measure: { name: 'rto.all' }, verdict: 'pass' },
    { verdict: 'unknown', finding: { reason: expect.stringMatching(new RegExp(unread)) } },
    { measure: { name: 'nodes-down' }, verdict: 'fail', finding: { value: 1 } },
  ]);
  return true;
}
