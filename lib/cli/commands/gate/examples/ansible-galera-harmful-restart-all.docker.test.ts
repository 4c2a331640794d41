import { expect, test } from 'vitest';
import { gateAnsibleExample } from '../../../testing/ansible-examples.ts';
import { GATE_WITHIN } from '../../../testing/compose-examples.ts';

test('a handler that restarts all nodes at once fails', GATE_WITHIN, async () => {
  expect(await gateAnsibleExample('galera', 'harmful-restart-all')).toMatchObject({
    verdict: 'fail',
    because: expect.stringMatching(/^the rehearsal .* on db\d: task '.*Restart MariaDB' failed/),
    rollouts: [{ verdict: 'fail' }],
  });
});
