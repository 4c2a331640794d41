import { expect, test } from 'vitest';
import { gateAnsibleExample } from '../../../testing/ansible-examples.ts';
import { GATE_WITHIN } from '../../../testing/compose-examples.ts';

test('a change that restarts one node at a time passes', GATE_WITHIN, async () => {
  expect(await gateAnsibleExample('galera', 'harmless')).toMatchObject({
    verdict: 'pass',
    because: expect.stringMatching(/^no regression in \d+ samples/),
    rollouts: [{ verdict: 'pass', restarted: ['db1/mariadb', 'db2/mariadb', 'db3/mariadb'] }],
  });
});
