import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { differences } from '../../../../../suites/support/outcome.ts';
import { EXAMPLES, setUpCompose } from '../../../../cli/testing/compose-examples.ts';
import { runIn } from '../../../../cli/testing/protocol-project.ts';
import { temporaryFolder } from '../../../../core/testing/temporary-folder.ts';

const projectOf = (version: string): string => `
x-all: &all
  build: { context: ${join(EXAMPLES, 'images', 'redis')}, args: { BASE: $BLACKSTART_BASE_IMAGE } }
  init: true
services:
  db:
    <<: *all
    restart: always
    hostname: db-${version}
    command: --appendonly yes --appendfsync always --requirepass secret-of-${version}
    volumes: [${version}:/named, ./conf:/conf]
  same: { <<: *all, restart: always, command: sleep infinity, volumes: [./version:/version] }
  only-${version}: { <<: *all, restart: always, command: sleep infinity }
volumes: { ${version}: }
`;

const fileOf = (more: string): string => `
name: release
title: A release and its rollback
topology:
  compose:
    files: [compose.yaml]
    systems: { db: { protocol: redis, nodes: [db], password: { option: requirepass } } }
    ${more}
workloads: [{ set: { on: db, ratePerSecond: 20, clients: 1 } }]
expect: [nothing-lost]
schedule:`;

const exec = (machine: string, command: string): string =>
  `{ at: after previous, step: { exec: { command: '${command}' } }, target: { named: [${machine}] } }`;

const SHOW = exec(
  'db',
  'echo $(uname -n; ls /conf/* /named/* /layer 2>/dev/null || true; getent hosts only-old only-new | grep -o "only-..." | sort -u)',
);

const SCHEDULE = `
  - { at: 0s, step: { exec: { command: touch /named/mark /conf/mark /layer } }, target: { named: [db] } }
  - { at: after previous, step: { apply: { revision: ../new/blackstart.yaml } }, target: all }
  - ${SHOW}
  - ${exec('same', 'cat /version')}
  - { at: after recovery, fault: { power-cycle: { offFor: 1s } }, target: all }
  - ${exec('same', 'cat /version').replace('previous', 'recovery')}
  - { at: after previous, step: { apply: { recreate: [same/same] } }, target: all }
  - ${SHOW}
`;

const ROLLOUT = `set -e
docker compose up -d --no-deps db
until docker compose exec -T db redis-cli ping; do sleep 0.2; done
docker compose up -d --remove-orphans`;

test('a revision is applied as on a server, survives a power cut, and is rolled back by a script', async () => {
  await setUpCompose();
  const root = temporaryFolder({
    'old/compose.yaml': projectOf('old'),
    'old/blackstart.yaml': fileOf('rollout: deploy.sh') + SCHEDULE,
    'old/deploy.sh': ROLLOUT,
    'old/conf/old': '',
    'old/version': 'old',
    'new/compose.yaml': projectOf('new'),
    'new/blackstart.yaml': `${fileOf('')} []`,
    'new/conf/new': '',
    'new/version': 'new',
  });
  const { verdict, output, history } = await runIn(join(root, 'old'));
  expect(differences(verdict, { failsBy: [] }), output).toEqual([]);
  const results = history.events.of('healed').map((one) => one.results ?? []);
  const printed = [2, 3, 5, 7].map((index) => results[index]?.[0]?.output?.trim());
  expect(printed).toEqual([
    'db-new /conf/mark /conf/new only-new',
    'old',
    'new',
    'db-old /conf/mark /conf/old /named/mark only-old',
  ]);
  const [release, rollback] = [1, 6].map((index) =>
    (['recreated', 'added', 'removed', 'newStorage'] as const).map((key) =>
      results[index]?.flatMap((one) => one[key]).join(),
    ),
  );
  expect(release).toEqual(['db', 'only-new', 'only-old', '/named of db']);
  // The anonymous volume of a removed service does not return with it.
  expect(rollback).toEqual(['db,same', 'only-old', 'only-new', '/named of db,/data of only-old']);
  expect(readdirSync(join(root, 'old', 'conf'))).toEqual(['old']);
  expect(readdirSync(join(root, 'new', 'conf'))).toEqual(['new']);
});
