import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { temporaryFolder } from '../../../core/testing/temporary-folder.ts';
import type { Ready } from '../../../platforms/docker/setup/set-up.ts';
import { setUpCompose } from '../../testing/compose-examples.ts';
import { built, initIn, shortenBlackout } from '../../testing/init-project.ts';
import { leftBehind } from '../../testing/left-behind.ts';
import { runInProcess } from '../../testing/run-in-process.ts';

let ready: Ready;
beforeAll(async () => {
  ready = await setUpCompose();
});
afterAll(async () => expect(await leftBehind(ready.docker)).toEqual([]));

async function blackstart(cwd: string, ...words: string[]) {
  const { status, stdout, stderr } = await runInProcess(words, { cwd });
  return { status, output: (stdout + stderr).replaceAll(/\s+/g, ' ') };
}

const PAIR = `
services:
  left: { ${built('redis')}, container_name: the-left, command: --repl-diskless-sync-delay 0 }
  right: { ${built('redis')} }`;

const scenario = (settings: string, rest = '') => `
name: formed
title: A pair that is formed after the start
topology: { compose: { files: [compose.yaml], ${settings}, systems: { kv: { protocol: redis, nodes: [left, right] } } } }
workloads: [{ set: { on: kv, ratePerSecond: 20 } }]
schedule: [{ at: 1s, fault: { pause: { lasts: 1s } }, target: { role: replica, of: kv } }]
expect: [nothing-lost]
${rest}`;

test('a single server that an operator starts passes, and what depends on it starts when it is healthy', async () => {
  const cwd = temporaryFolder({
    'compose.yaml': `
services:
  store:
    ${built('redis')}
    command: [sh, -c, 'sleep 3; exec redis-server --appendonly yes --appendfsync always']
    healthcheck: { test: [CMD, redis-cli, ping], interval: 1s, retries: 60 }
  app:
    ${built('redis')}
    command: [sh, -ec, 'redis-cli -h store ping; exec sleep infinity']
    depends_on: { store: { condition: service_healthy } }`,
  });
  expect((await initIn(cwd)).scenarios).toEqual(['blackout', 'kv-restart', 'kv-crash']);
  shortenBlackout(cwd);
  const file = join(cwd, 'blackstart.yaml');
  writeFileSync(file, readFileSync(file, 'utf8').replace('# operatorStarts', 'operatorStarts'));
  const { status, output } = await blackstart(cwd, 'run', 'blackout', 'kv-restart');
  expect(status, output).toBe(0);
  const note = /starts these services as an operator would.*?: app, store/;
  expect(output).toMatch(note);
  expect(readFileSync(join(cwd, 'reports/latest/report.html'), 'utf8')).toMatch(note);
});

test('init points to the script that forms a cluster, and it runs as written, on a copy of the files', async () => {
  const cwd = temporaryFolder({
    'compose.yaml': PAIR,
    'data/keep': '',
    'commands.txt': 'set greeting "good morning"\n',
    'form.sh': `#!/bin/bash
set -e
docker-compose down -v
rm -r ./data/*
docker compose -f compose.yaml up -d
until sudo docker exec -it the-left redis-cli ping | grep PONG; do sleep 1; done
docker cp commands.txt the-left:/tmp
docker exec the-left cat /tmp/commands.txt | docker exec -i the-left redis-cli
[ "$(docker compose exec -T left redis-cli get greeting)" = 'good morning' ]
[ "$(docker inspect -f '{{.State.Status}}' "$(docker compose ps -q left)")" = running ]
if docker exec the-left false; then exit 1; fi
address=$(docker inspect --format '{{range .NetworkSettings.Networks}}{{.IPAddress}}{{end}}' the-left)
docker exec -e TO="$address" my-shop-right-1 sh -c 'redis-cli replicaof $TO 6379'
`.replaceAll('\n', '\r\n'),
  });
  expect((await initIn(cwd)).output).toMatch(
    /do not replicate with each other: kv-left, kv-right.*blackstart init --force --after-up form.sh/s,
  );
  const { topology, output } = await initIn(cwd, '--force', '--after-up', 'form.sh');
  expect(output).toContain('found kv (redis): left, right; a test operation succeeded');
  expect(topology['afterUp']).toBe('form.sh');
  writeFileSync(join(cwd, 'blackstart.yaml'), scenario('afterUp: form.sh'));
  expect(await blackstart(cwd, 'run')).toEqual({
    status: 0,
    output: expect.not.stringContaining('PONG'),
  });
  expect(readFileSync(join(cwd, 'reports/latest/left-after-up.log'), 'utf8')).toContain('PONG');
  expect(existsSync(join(cwd, 'data/keep'))).toBe(true);
});

test.for([
  ['both directions', 'START SLAVE'],
  ['one direction', 'DO 1'],
])(
  'two servers that are each other’s source take writes if %s can replicate',
  async ([, statement]) => {
    const server = (id: number) =>
      `{ ${built('mariadb')}, env_file: .env, command: --log-bin --server-id=${id} }`;
    const cwd = temporaryFolder({
      '.env': 'MARIADB_ROOT_PASSWORD=example-only\nMARIADB_INITDB_SKIP_TZINFO=1\n',
      'compose.yaml': `services: { one: ${server(1)}, two: ${server(2)} }`,
      'form.sh': `. ./.env
follow() {
  docker compose exec "$1" mariadb -p"$MARIADB_ROOT_PASSWORD" <<EOF
CHANGE MASTER TO MASTER_HOST='$2', MASTER_USER='root', MASTER_PASSWORD='$MARIADB_ROOT_PASSWORD'; $3;
EOF
}
follow one two 'START SLAVE' && follow two one '${statement}'`,
    });
    expect((await initIn(cwd, '--after-up', 'form.sh')).output).toContain(
      'found db (mysql): one, two; a test operation succeeded',
    );
  },
);

test.for([
  ['echo no quorum; exit 7', 'form.sh exited with code 7 no quorum'],
  ['docker exec stranger true; true', "expected a container of the project, found 'stranger'"],
  ['docker run redis; true', 'it runs `docker run`'],
  ['redis-cli ping; true', "it runs redis-cli outside the project's containers"],
])('the script `%s` ends the run with its cause', async ([script = '', cause = '']) => {
  const cwd = temporaryFolder({
    'compose.yaml': PAIR,
    'form.sh': script,
    'blackstart.yaml': scenario('afterUp: form.sh'),
  });
  expect(await blackstart(cwd, 'run')).toEqual({
    status: 3,
    output: expect.stringContaining(cause),
  });
});

test('a run names the files that the script has edited in its copy', async () => {
  const cwd = temporaryFolder({
    'compose.yaml': PAIR,
    'conf/edited': 'off',
    'conf/same': 'on',
    'form.sh': 'sed -i s/off/on/ conf/*; docker compose exec right redis-cli replicaof left 6379',
    'blackstart.yaml': scenario('afterUp: form.sh'),
  });
  const { output } = await blackstart(cwd, 'run');
  expect(output).toMatch(/note: form.sh changed only its own copy [^:]+: conf\/edited /);
  expect(output).not.toContain('conf/same');
});

test('setup steps may form a cluster that does not form by itself', async () => {
  const setup =
    'setup: [{ step: { exec: { command: redis-cli replicaof left 6379 } }, target: { named: [right] } }]';
  const cwd = temporaryFolder({
    'compose.yaml': PAIR,
    'blackstart.yaml': scenario('startWithin: 15s', setup),
  });
  expect(await blackstart(cwd, 'run')).toMatchObject({ status: 0 });
});

test('the gate runs a change of a file that the script reads, and does not trust a new operator', async () => {
  const files = {
    'compose.yaml': PAIR,
    'form.sh': 'docker compose exec right redis-cli < commands.txt',
    'commands.txt': 'replicaof left 6379\n',
    'blackstart.yaml': scenario('afterUp: form.sh'),
  };
  const baseline = temporaryFolder(files);
  const gate = async (changed: object) =>
    (
      await blackstart(
        temporaryFolder({ ...files, ...changed }),
        'gate',
        '--baseline',
        baseline,
        '--accept',
        'shared',
        '--dry-run',
      )
    ).output;
  expect(await gate({})).toMatch(/pass: .* identical/);
  expect(await gate({ 'commands.txt': 'ping\n' })).toMatch(/exercised.*commands\.txt/);
  expect(
    await gate({ 'blackstart.yaml': scenario('afterUp: form.sh, operatorStarts: [left]') }),
  ).toContain('formed-of-baseline');
});
