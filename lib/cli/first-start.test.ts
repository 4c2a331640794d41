import { once } from 'node:events';
import { chmodSync, existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, test } from 'vitest';
import { packageFolder } from '../core/package-folder.ts';
import { temporaryFolder } from '../core/testing/temporary-folder.ts';

/** It fails beside another one, and runs until the file `finish` exists or its folder is removed. */
const NPM = `#!/bin/sh
trap 'rmdir busy; exit 1' TERM
until grep -qw $$ .node_modules.installing/pid || [ ! -e npm ]; do sleep 0.1; done
mkdir busy || exit 1
until [ -e finish ] || [ ! -e npm ]; do sleep 0.1; done
mkdir -p node_modules; rmdir busy
`;

async function interruptedBy(signal: NodeJS.Signals) {
  const folder = temporaryFolder({
    'bin/prepare.mjs': readFileSync(join(packageFolder, 'bin/prepare.js'), 'utf8'),
    'package-lock.json': '{}',
    npm: NPM,
  });
  chmodSync(join(folder, 'npm'), 0o755);
  const env = { PATH: `${folder}:/usr/bin:/bin` };
  const start = () =>
    execa(process.execPath, ['bin/prepare.mjs'], {
      cwd: folder,
      env,
      reject: false,
      extendEnv: false,
    });
  const isNpmRunning = () => existsSync(join(folder, 'busy'));
  const first = start();
  await expect.poll(isNpmRunning, { timeout: 20_000 }).toBe(true);
  first.kill(signal);
  const [code] = await once(first.nodeChildProcess, 'exit');
  return { folder, start, isNpmRunning, code };
}

test('an interrupted first start ends its npm', async () => {
  const { code, isNpmRunning } = await interruptedBy('SIGTERM');
  expect([code, isNpmRunning()]).toEqual([143, false]);
});

test('the next command waits for the npm of a killed one, and then installs', async () => {
  const { folder, start } = await interruptedBy('SIGKILL');
  const next = start();
  expect(String(await once(next.stderr, 'data'))).toContain('waiting until');
  writeFileSync(join(folder, 'finish'), '');
  expect(await once(next.nodeChildProcess, 'exit')).toEqual([0, null]);
  expect(existsSync(join(folder, 'node_modules/.blackstart-lock'))).toBe(true);
});
