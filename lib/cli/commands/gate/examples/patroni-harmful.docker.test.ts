import { beforeAll, expect, test } from 'vitest';
import { GATE_WITHIN, gateExample, setUpCompose } from '../../../testing/compose-examples.ts';

beforeAll(async () => void (await setUpCompose()));

test('restart: "no" fails', GATE_WITHIN, async () => {
  expect(await gateExample('patroni', 'harmful', '--scenario', 'blackout')).toEqual({
    verdict: 'fail',
    because: expect.stringMatching(/did not (fully )?recover/),
  });
});
