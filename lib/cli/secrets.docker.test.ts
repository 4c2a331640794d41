import { globSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { execaSync } from 'execa';
import { afterEach, expect, test, vi } from 'vitest';
import { temporaryFolder } from '../core/testing/temporary-folder.ts';
import { setUpCompose } from './testing/compose-examples.ts';
import { built } from './testing/init-project.ts';
import { runInProcess } from './testing/run-in-process.ts';

afterEach(() => void vi.unstubAllEnvs());

/** Each secret begins with `Zq` and a digit. The service prints them all, with no hint of what they are. */
const PROJECT = {
  '.env': 'REDIS_PASSWORD=Zq1env-77aa\nDATABASE_URL=postgres://app:Zq2url%40x88@db/x\n',
  'own.env': 'ADMIN=Zq3file-77aa\n',
  'secret.txt': 'Zq4secret-77aa\n',
  'own.conf': 'masterauth Zq5mount-77aa\n',
  'compose.yaml': `
services:
  kv:
    ${built('redis')}
    restart: always
    env_file: own.env
    environment:
      REDIS_PASSWORD: $REDIS_PASSWORD
      DATABASE_URL: $DATABASE_URL
      OF_SHELL: $OF_SHELL
      BROKER: amqp://app:Zq6inline-77aa@mq/
    secrets: [own]
    entrypoint: [sh, /start.sh]
    volumes: [data:/data, ./start.sh:/start.sh:ro, ./own.conf:/own.conf:ro]
volumes: { data: {} }
secrets: { own: { file: secret.txt } }`,
  'start.sh': `
in_url() { echo "$1" | sed 's/.*app://; s/@.*//; s/%40/@/'; }
echo ERROR refused $REDIS_PASSWORD $ADMIN $OF_SHELL $(in_url $DATABASE_URL) $(in_url $BROKER) \\
  $(cat /run/secrets/own) $(cut -d' ' -f2 /own.conf)
exec redis-server --requirepass "$REDIS_PASSWORD" --appendonly yes --appendfsync always`,
  'blackstart.yaml': `
name: kill
title: The store is killed
topology:
  compose:
    files: [compose.yaml]
    systems: { store: { protocol: redis, nodes: [kv], password: $REDIS_PASSWORD } }
workloads: [{ set: { on: store, ratePerSecond: 50 } }]
setup:
  - { step: { exec: { command: 'test $REDIS_PASSWORD = Zq1env-77aa' } }, target: all }
  - { step: { exec: { command: 'token=Zq8step-77aa; echo $token' } }, target: all }
timing: { steadyMs: 1s, stabilityMs: 1s }
schedule: [{ at: 1s, fault: { kill: { downFor: 1s } }, target: all }]
expect: [nothing-lost]`,
};

test('no secret of a project is in the reports of its run, of its replay, or in its bundle', async () => {
  await setUpCompose();
  vi.stubEnv('OF_SHELL', 'Zq7shell-77aa');
  vi.stubEnv('XDG_CACHE_HOME', temporaryFolder());
  const cwd = temporaryFolder(PROJECT);
  const blackstart = async (line: string): Promise<void> => {
    const { status, stdout, stderr } = await runInProcess(line.split(' '), { cwd });
    expect(status, stdout + stderr).toBe(0);
    expect(stdout + stderr).not.toMatch(/Zq\d[a-z]{3}/);
  };
  await blackstart('run');
  // Its first step fails unless it gets the real password.
  await blackstart('replay reports/latest');
  await blackstart('bundle reports/latest --output run.tar.gz');
  execaSync('tar', ['-xzf', 'run.tar.gz', '--one-top-level=reports/bundle'], { cwd });
  await blackstart(`list ${globSync('reports/bundle/*/scenario.yaml', { cwd })}`);

  const texts = globSync(join(cwd, 'reports/**'))
    .filter((path) => statSync(path).isFile())
    .map((path) => [path, readFileSync(path, 'utf8')] as const);
  expect(texts.filter(([, text]) => /Zq\d[a-z]{3}/.test(text)).map(([path]) => path)).toEqual([]);
  expect(texts.find(([path]) => path.endsWith('kv.log'))?.[1]).toContain(
    `ERROR refused${' ***'.repeat(7)}\n`,
  );
});
