import { cpSync, renameSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { temporaryFolder } from '../../../../core/testing/temporary-folder.ts';
import { EXAMPLES, GATE_WITHIN, gateIn, setUpCompose } from '../../../testing/compose-examples.ts';
import { changedExample } from '../../../testing/example-repository.ts';

beforeAll(async () => void (await setUpCompose()));

function examplesWithOwnClient(): string {
  const top = temporaryFolder();
  cpSync(EXAMPLES, top, { recursive: true });
  renameSync(join(top, 'patroni', 'own-client.yaml'), join(top, 'patroni', 'blackstart.yaml'));
  return top;
}

test('a gate with the own client fails restart: "no"', GATE_WITHIN, async () => {
  const cwd = await changedExample(examplesWithOwnClient(), 'patroni', 'harmful');
  expect(await gateIn(cwd, '--scenario', 'blackout')).toEqual({
    verdict: 'fail',
    because: expect.stringMatching(/stayed down: .* because its restart policy is "no"/),
  });
});
