import { beforeAll, expect, test } from 'vitest';
import { GATE_WITHIN, gateExample, setUpCompose } from '../../../testing/compose-examples.ts';

beforeAll(async () => void (await setUpCompose()));

test('data on a tmpfs fails', GATE_WITHIN, async () => {
  expect(await gateExample('redis', 'harmful', '--scenario', 'blackout')).toEqual({
    verdict: 'fail',
    because: expect.stringMatching(/^the rehearsal .*kv has lost ([\d,]+) of \1 old records/),
  });
});
