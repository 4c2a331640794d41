import { expect, test } from 'vitest';
import { gateAnsibleExample } from '../../../testing/ansible-examples.ts';
import { GATE_WITHIN } from '../../../testing/compose-examples.ts';

test('a unit that is not enabled fails', GATE_WITHIN, async () => {
  expect(
    await gateAnsibleExample('galera', 'harmful-not-enabled', '--scenario', 'db-failover'),
  ).toMatchObject({
    verdict: 'fail',
    because: expect.stringMatching(/db\d\/mariadb stayed down: it was not started after the boot/),
    rollouts: [{ verdict: 'fail', restarted: [] }],
  });
});
