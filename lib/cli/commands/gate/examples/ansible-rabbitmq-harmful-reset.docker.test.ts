import { expect, test } from 'vitest';
import { gateAnsibleExample } from '../../../testing/ansible-examples.ts';
import { GATE_WITHIN } from '../../../testing/compose-examples.ts';

test('a handler that clears the data fails', GATE_WITHIN, async () => {
  expect(await gateAnsibleExample('rabbitmq', 'harmful-reset')).toMatchObject({
    verdict: 'fail',
    because: expect.stringMatching(/^the rehearsal .*mq (has )?lost \d/),
    rollouts: [{ verdict: 'fail' }],
  });
});
