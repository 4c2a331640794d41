import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { setUpCompose } from '../../../cli/testing/compose-examples.ts';
import { temporaryFolder } from '../../../core/testing/temporary-folder.ts';
import type { ComposeSource } from './plan.ts';
import { composeInput, projectFolder } from './program.ts';
import { resolveProject, variablesOf, withAllProfiles } from './resolve.ts';

beforeAll(async () => {
  await setUpCompose();
});

const sourceOf = (yaml: string, files: Readonly<Record<string, string>> = {}): ComposeSource => ({
  files: [join(temporaryFolder({ 'compose.yaml': yaml, ...files }), 'compose.yaml')],
  envFiles: [],
  profiles: [],
});

test.for([
  'ulimits: { core: 0, nofile: { soft: 0, hard: 5 }, memlock: -1 }',
  'build: { context: ., ulimits: { core: 0 }, shm_size: 1m, extra_hosts: ["a:192.0.2.1"] }',
  'build: { context: ., ssh: [default, b=./key, a=./key] }',
  'mem_limit: 1g, memswap_limit: -1, pids_limit: -1',
  'blkio_config: { weight: 10, device_read_bps: [{ path: /dev/sda, rate: 1mb }], weight_device: [{ path: /dev/sda, weight: 10 }] }',
  String.raw`environment: { A: "a\x85b\x7f", B: "\n indented", C: "12e45678", D: "$$5" }`,
  'volumes: [{ type: tmpfs, target: /t, tmpfs: { size: 1m, mode: 01777 } }], entrypoint: [], stop_grace_period: 0s',
  'deploy: { resources: { limits: { cpus: "0.1", memory: 10m } }, restart_policy: { max_attempts: 0, delay: 500us } }',
])('Compose reads the resolved form of %s as the same project', (settings) => {
  const source = sourceOf(`services: { db: { image: db, ${settings} } }`);
  const project = resolveProject(source);
  writeFileSync(join(projectFolder(source), 'compose.yaml'), composeInput(project));
  expect(resolveProject(source)).toEqual(project);
});

test('a build keeps its SSH keys, also in an included file', () => {
  const source = sourceOf('include: [more.yaml]', {
    'more.yaml': 'services: { db: { build: { context: ., ssh: [git=/keys/git, default] } } }',
    '.env': 'DRINK=tea',
  });
  expect(resolveProject(source).services['db']?.build).toMatchObject({
    context: projectFolder(source),
    ssh: ['default', 'git=/keys/git'],
  });
  expect(variablesOf(source, ['DRINK']).get('DRINK')).toBe('tea');
});

const UNUSED = `
x-unused: { token: $OF_ANCHOR }
services:
  debug: { image: debug, profiles: [debug], command: $OF_DEBUG, ports: ["$OF_ADDRESS:$OF_PORT:80"] }`;

test('a variable needs no value if only an unused part has it', () => {
  const source = sourceOf(`${UNUSED}\n  db: { image: db }`);
  expect(Object.keys(resolveProject(source).services)).toEqual(['db']);
  expect(variablesOf(source, ['OF_DEBUG']).size).toBe(0);
  // The gate must still see a change in that profile.
  expect(Object.keys(withAllProfiles(source)?.services ?? {})).toEqual(['db', 'debug']);
  expect(() => resolveProject({ ...source, profiles: ['debug'] })).toThrow(
    /found none for OF_ADDRESS, OF_DEBUG, OF_PORT$/,
  );
});

test.for([
  'db: { image: db, command: $NEEDED }',
  'db: { image: db, env_file: .env }',
  'db: { image: db, secrets: [key] }\nsecrets: { key: { environment: DERIVED } }',
])('only the variable that %j needs is asked for', (db) => {
  const source = sourceOf(`${UNUSED}\n  ${db}`, { '.env': 'DERIVED=a-$NEEDED' });
  expect(() => resolveProject(source)).toThrow(/found none for NEEDED$/);
});

test('a .env in UTF-16 is named, and its password is not quoted', () => {
  const source = sourceOf('services: { db: { image: db } }');
  writeFileSync(join(projectFolder(source), '.env'), '\ufeffPASSWORD=secret\n', 'utf16le');
  expect(() => resolveProject(source)).toThrow(
    /rejects the project, and \S+\.env is not in UTF-8$/,
  );
});
