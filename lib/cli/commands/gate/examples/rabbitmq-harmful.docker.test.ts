import { beforeAll, expect, test } from 'vitest';
import { GATE_WITHIN, gateExample, setUpCompose } from '../../../testing/compose-examples.ts';

beforeAll(async () => void (await setUpCompose()));

test('removing the mirroring policy fails', GATE_WITHIN, async () => {
  expect(await gateExample('rabbitmq', 'harmful', '--scenario', 'mq-failover')).toEqual({
    verdict: 'fail',
    because: expect.stringMatching(/rto\.|recover/),
  });
});
