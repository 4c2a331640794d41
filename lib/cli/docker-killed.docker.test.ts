import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { fixtureFolder, packageFolder } from '../core/package-folder.ts';
import { readIfThere } from '../platforms/docker/host/read-if-there.ts';
import { setUp } from '../platforms/docker/setup/set-up.ts';
import { leftBehind } from './testing/left-behind.ts';
import { spawnBlackstart } from './testing/spawn-blackstart.ts';

/** Opt-in, for a dedicated Docker daemon only: the test kills it and everything that runs in it. */
const mayKill = process.env['BLACKSTART_TEST_KILLS_ENGINE'] === '1';

test('clean removes what a run left in a killed Docker daemon', async ({ skip }) => {
  skip(!mayKill, 'may not kill Docker: set BLACKSTART_TEST_KILLS_ENGINE=1 on a dedicated daemon');
  const home = mkdtempSync(join(tmpdir(), 'blackstart-test-'));
  const env = { XDG_STATE_HOME: home };
  const folder = join(packageFolder, 'images');
  const { docker } = await setUp({
    images: ['machine', 'ledger'],
    folder,
    env: process.env,
    progress: console.error,
  });
  const words = ['run', 'havoc', '--suites', fixtureFolder('suites'), '--reports', home];
  const { child, ended, says } = spawnBlackstart(words, env);
  await says('disk-full on');
  killDocker();
  child.kill('SIGKILL');
  await ended;
  const { code, output } = await spawnBlackstart(['clean'], env).ended;
  expect(code, output).toBe(0);
  expect(output).toContain('removed run');
  expect(await leftBehind(docker)).toEqual([]);
  rmSync(home, { recursive: true });
});

function killDocker(): void {
  const pids = readdirSync('/proc').filter((name) => /^\d+$/.test(name));
  const daemon = pids.filter((pid) =>
    /^(dockerd|containerd)$/.test(readIfThere(`/proc/${pid}/comm`)?.trim() ?? ''),
  );
  expect(daemon).not.toEqual([]);
  for (const pid of daemon) process.kill(Number(pid), 'SIGKILL');
}
