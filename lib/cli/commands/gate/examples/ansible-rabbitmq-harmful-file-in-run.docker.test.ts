import { expect, test } from 'vitest';
import { gateAnsibleExample } from '../../../testing/ansible-examples.ts';
import { GATE_WITHIN } from '../../../testing/compose-examples.ts';

test('a file in /run that is needed at boot fails', GATE_WITHIN, async () => {
  expect(
    await gateAnsibleExample('rabbitmq', 'harmful-file-in-run', '--scenario', 'mq-failover'),
  ).toMatchObject({
    verdict: 'fail',
    because: expect.stringMatching(/mq\d\/rabbitmq-server is down/),
    rollouts: [{ because: expect.stringMatching(/^after the power cut .* stayed down/) }],
  });
});
