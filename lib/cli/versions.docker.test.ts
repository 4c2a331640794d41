import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import { join } from 'node:path';
import { execaSync } from 'execa';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { temporaryFolder } from '../core/testing/temporary-folder.ts';
import type { Ready } from '../platforms/docker/setup/set-up.ts';
import { judgeFile } from '../run/store/judge-file.ts';
import { setUpCompose } from './testing/compose-examples.ts';
import { leftBehind } from './testing/left-behind.ts';
import { runInProcess } from './testing/run-in-process.ts';

const sh = (script: string, input = '') => execaSync('bash', ['-ec', script], { input });
const install = (packages: string) =>
  `RUN apt-get update && apt-get install -y --no-install-recommends ${packages}`;

/** Laid out like the official images: a volume, a user, and an entrypoint of their own. */
const IMAGES = {
  'blackstart-test/redis:1': `${install('redis-server')}\nRUN install -d -o redis /data\nVOLUME /data\nWORKDIR /data\nUSER redis\nCMD ["redis-server", "--protected-mode", "no", "--appendonly", "yes", "--appendfsync", "always"]`,
  'blackstart-test/mariadb:1': `${install('mariadb-server mariadb-backup')}\nVOLUME /var/lib/mysql\nENTRYPOINT ["false"]`,
};

/** A registry that closes every connection. */
const registry = createServer((socket) => socket.destroy()).listen(0, '127.0.0.1');
await once(registry, 'listening');

let ready: Ready;
beforeAll(async () => {
  ready = await setUpCompose();
  for (const [tag, lines] of Object.entries(IMAGES))
    sh(`docker build --tag ${tag} -`, `FROM ${ready.base.tag}\n${lines}`);
  sh('docker build --tag blackstart-test/redis:2 -', 'FROM blackstart-test/redis:1\nENV RELEASE=2');
  sh(
    'docker build --tag blackstart-test/redis:broken -',
    'FROM blackstart-test/redis:1\nUSER root\nRUN ln -sf /bin/false /usr/bin/redis-server',
  );
  const other = process.arch === 'arm64' ? 'amd64' : 'arm64';
  const config = { architecture: other, os: 'linux', rootfs: { type: 'layers', diff_ids: [] } };
  const manifest = [
    { Config: 'config.json', RepoTags: ['blackstart-test/redis:foreign'], Layers: [] },
  ];
  sh(`cd $(mktemp -d); echo '${JSON.stringify(config)}' > config.json; echo '${JSON.stringify(manifest)}' > manifest.json
    tar -c *.json | docker load; rm -r $PWD`);
}, 900_000);

afterAll(async () => {
  registry.close();
  sh(
    'docker rmi --force $(docker images --quiet "blackstart-test/redis") blackstart-test/mariadb:1',
  );
  expect(await leftBehind(ready.docker)).toEqual([]);
});

async function run(words: readonly string[], files = {}) {
  const cwd = temporaryFolder(files);
  const { status, stdout, stderr } = await runInProcess(['run', '--verbose', ...words], { cwd });
  return {
    status,
    output: stdout + stderr,
    report: () => judgeFile(join(cwd, 'reports/latest/history.jsonl')),
  };
}

const scenario = (topology: string, on: string, schedule: string) => `
name: own
title: A user's image
topology: ${topology}
workloads: [set: { on: ${on}, ratePerSecond: 20 }]
schedule: [${schedule}]
expect: [nothing-lost]
timing: { steadyMs: 1s, stabilityMs: 1s }`;

test.for([
  ['redis-sentinel', 'redis', 'blackstart-test/redis:1', 'Redis'],
  ['galera', 'galera', 'blackstart-test/mariadb:1', 'MariaDB'],
] as const)('%s runs from a user’s image', async ([topology, on, image, product]) => {
  const kill = `{ at: 0, fault: { kill: { downFor: 1s } }, target: { role: serving, of: ${on} } }`;
  const { status, output, report } = await run(['own.yaml', '--image', image], {
    'own.yaml': scenario(topology, on, kill),
  });
  expect(status, output).toBe(0);
  expect(output).toContain(`--image ${image}`);
  expect((await report()).history.header.versions[`version of ${product}`]).toMatch(
    /^\d+\.\d+\.\d+$/,
  );
});

test.for([
  ['--version', '12', "expected 10.11 or 11.8, found '12'"],
  ['--image', '127.0.0.1:PORT/nothing:1', 'this host does not have it, and cannot pull it'],
  ['--image', 'blackstart-test/redis:foreign', 'expected the architecture'],
  ['--image', 'blackstart-test/redis:1', 'found no mariadbd in it'],
] as const)('%s %s gets one message before a cluster starts', async ([option, value, message]) => {
  const { port } = registry.address() as AddressInfo;
  const { status, output } = await run(['galera-kill', option, value.replace('PORT', `${port}`)]);
  expect(output.match(/^blackstart: .*/gm)).toEqual([expect.stringContaining(message)]);
  expect(output).not.toMatch(/creating|building/);
  expect(status).toBe(64);
});

const upgradeProject = (settings: string) =>
  run([], {
    'compose.yaml': 'services: { store: { image: "blackstart-test/redis:1" } }',
    'blackstart.yaml': scenario(
      '{ compose: { files: [compose.yaml], systems: { store: { protocol: redis, nodes: [store] } } } }',
      'store',
      `{ at: 1s, step: { upgrade: { ${settings} } }, target: all },
       { at: after previous, step: { exec: { command: 'test "$RELEASE" = 2' } }, target: all }`,
    ),
  });

test('a container of a Compose project is upgraded, and keeps its data', async () => {
  const { status, output } = await upgradeProject('image: "blackstart-test/redis:2"');
  expect(status, output).toBe(0);
});

test('an upgrade whose image does not start fails, and is rolled back without a loss', async () => {
  const { status, output } = await upgradeProject(
    'image: "blackstart-test/redis:broken", onFailure: roll-back',
  );
  expect(output).toMatch(/failed-steps is 1.*it was rolled back, and rejoined/);
  expect(output).toContain('acknowledged writes was lost');
  expect(status).toBe(1);
});
