import { beforeAll, expect, test } from 'vitest';
import { GATE_WITHIN, gateExample, setUpCompose } from '../../../testing/compose-examples.ts';

beforeAll(async () => void (await setUpCompose()));

test('another log level passes', GATE_WITHIN, async () => {
  expect(await gateExample('redis', 'harmless')).toEqual({
    verdict: 'pass',
    because: expect.stringMatching(/^no regression in \d+ samples.*all old data was found in kv/),
  });
});
