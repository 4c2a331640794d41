import { beforeAll, expect, test } from 'vitest';
import { GATE_WITHIN, gateExample, setUpCompose } from '../../../testing/compose-examples.ts';

beforeAll(async () => void (await setUpCompose()));

test('a comment in a start script is run, and passes', GATE_WITHIN, async () => {
  expect(await gateExample('kolla', 'harmless', '--scenario', 'db-failover')).toEqual({
    verdict: 'pass',
    because: expect.stringMatching(/^no regression in \d+ sample/),
  });
});
