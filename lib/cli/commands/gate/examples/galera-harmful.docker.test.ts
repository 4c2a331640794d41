import { beforeAll, expect, test } from 'vitest';
import { GATE_WITHIN, gateExample, setUpCompose } from '../../../testing/compose-examples.ts';

beforeAll(async () => void (await setUpCompose()));

test('a start script that always bootstraps fails', GATE_WITHIN, async () => {
  expect(await gateExample('galera', 'harmful', '--scenario', 'db-failover')).toEqual({
    verdict: 'fail',
    // Two clusters lose writes, and never have full redundancy. Either may be decided first.
    because: expect.stringMatching(
      /writes are lost|^the rehearsal|rto\.redundancy of db|did not (fully )?recover/,
    ),
  });
});
