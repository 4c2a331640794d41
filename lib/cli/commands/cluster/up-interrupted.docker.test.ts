import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { temporaryFolder } from '../../../core/testing/temporary-folder.ts';
import { daemonLogIn } from '../../../tools/by-hand/clusters.ts';
import { spawnBlackstart } from '../../testing/spawn-blackstart.ts';

test('Ctrl-C while the daemon starts takes the cluster down', async ({ onTestFinished }) => {
  const scenario = {
    name: 'idle',
    title: 'Nothing happens',
    topology: { ledger: { flush: 'before' } },
    workloads: [{ set: { on: 'ledger' } }],
    schedule: [],
    expect: [],
  };
  const folder = temporaryFolder({ 'idle.json': JSON.stringify(scenario) });
  const env = { XDG_STATE_HOME: folder };
  const place = join(folder, 'blackstart', 'idle');
  const words = ['up', join(folder, 'idle.json'), '--name', 'idle', '--reports', folder];
  const { child, ended } = spawnBlackstart(words, env);
  onTestFinished(async () => void (await spawnBlackstart(['down'], env).ended));
  await expect
    .poll(() => existsSync(daemonLogIn(place)) || child.exitCode !== null, {
      timeout: 240_000,
      interval: 10,
    })
    .toBe(true);
  child.kill('SIGINT');
  const { code, output } = await ended;
  expect(code, output).toBe(3);
  expect(output).toContain('interrupted by SIGINT');
  await expect.poll(() => existsSync(place), { timeout: 60_000 }).toBe(false);
});
