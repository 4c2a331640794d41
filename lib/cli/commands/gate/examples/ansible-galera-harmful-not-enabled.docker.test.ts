import { expect, test } from 'vitest';
import { gateAnsibleExample } from '../../../testing/ansible-examples.ts';
import { GATE_WITHIN } from '../../../testing/compose-examples.ts';

test('a unit that is not enabled fails', GATE_WITHIN, async () => {
  expect(
    await gateAnsibleExample('galera', 'harmful-not-enabled', '--scenario', 'db-failover'),
  ).toMatchObject({
    verdict: 'fail',
    // The node that stays down shows first as a redundancy that does not return, or at the end of a run.
    because: expect.stringMatching(/rto\.redundancy of db.* to more than|did not (fully )?recover/),
    rollouts: [{ verdict: 'pass', restarted: [] }],
  });
});
