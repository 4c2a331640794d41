import { beforeAll, expect, test } from 'vitest';
import { GATE_WITHIN, gateExample, setUpCompose } from '../../../testing/compose-examples.ts';

beforeAll(async () => void (await setUpCompose()));

test('a renewed certificate passes', GATE_WITHIN, async () => {
  expect(await gateExample('rabbitmq', 'harmless')).toEqual({
    verdict: 'pass',
    because: expect.stringMatching(/^no regression in \d+ sample/),
  });
});
