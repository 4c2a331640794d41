import { beforeAll, expect, test } from 'vitest';
import { GATE_WITHIN, gateExample, setUpCompose } from '../../../testing/compose-examples.ts';

beforeAll(async () => void (await setUpCompose()));

test('a health check with the wrong user fails', GATE_WITHIN, async () => {
  expect(await gateExample('kolla', 'harmful', '--scenario', 'db-failover')).toEqual({
    verdict: 'fail',
    because: expect.stringMatching(/did not form.*192\.0\.2\.250:3306/),
  });
});
