import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { temporaryFolder } from '../core/testing/temporary-folder.ts';
import { type NewestEngine, startNewestEngine } from './testing/newest-engine.ts';

// `npm run test:hosts`. A Compose project with builds, in the containerd image store and with BuildKit.

let engine: NewestEngine;

beforeAll(async () => {
  engine = await startNewestEngine(['machine', 'redis']);
});

afterAll(() => engine?.[Symbol.asyncDispose]());

async function must(script: string) {
  const { code, output } = await engine.run(script);
  expect(code, output).toBe(0);
  return output.trim();
}

/** The store has no volume, so its data is in a layer of the image store. Its attestation gives each build a new id. */
const COMPOSE = `
services:
  common: { image: shop/common, build: common, profiles: [build] }
  store: { build: { context: store, provenance: mode=max }, restart: always }
  worker: { image: shop/common, command: sleep infinity, restart: always, volumes: ['./compose.yaml:/mounted'] }`;

const SCENARIOS = `
topology:
  compose: { files: [compose.yaml], systems: { kv: { protocol: redis, nodes: [store] } } }
scenarios:
  - name: cut
    title: The store loses power
    workloads: [set: { on: kv, ratePerSecond: 20 }]
    schedule: [{ at: 1s, fault: { power-cycle: { offFor: 1s } }, target: all }]
    timing: { steadyMs: 1s, stabilityMs: 1s }
    expect: [nothing-lost]`;

/** Commits the project in a new folder, and returns the command that goes there. */
async function project(name: string): Promise<string> {
  const files = {
    'compose.yaml': COMPOSE,
    'blackstart.yaml': SCENARIOS,
    '.gitignore': 'reports',
    'common/Dockerfile': `FROM ${engine.images.get('redis')}\nRUN echo ${name} > /version`,
    'store/Dockerfile': 'FROM shop/common\nCOPY redis.conf /\nCMD ["redis-server", "/redis.conf"]',
    'store/redis.conf': 'protected-mode no\nappendonly yes\nappendfsync always\n',
  };
  cpSync(temporaryFolder(files), join(engine.folder, name), { recursive: true });
  await must(`cd ${name}; chown -R root .; git init; git add .
    git -c user.name=test -c user.email=test@example.test commit -m first`);
  return `cd ${name}`;
}

test('the engine gives an equal build a new id, and drops the image that it replaces', async () => {
  const build = 'docker build --quiet --tag same common';
  const { output } = await engine.run(
    `${await project('plain')}; first=$(${build}); ${build}; docker image inspect $first`,
  );
  expect(output).toContain('No such image');
});

test('doctor finds everything that faults need', async () => {
  expect(await must('blackstart doctor')).toMatch(/✔ storage +overlayfs/);
});

test('two runs that build the same project at once survive a power cut', async () => {
  const run = `${await project('twice')}; blackstart run`;
  for (const output of await Promise.all([must(run), must(run)]))
    expect(output).toContain('(RPO 0)');
});

test('a cluster keeps its images while the project is changed and built again', async () => {
  const enter = await project('kept');
  const output = await must(`${enter}
    blackstart up blackstart.yaml
    trap 'blackstart down' EXIT
    sed -i s/kept/changed/ common/Dockerfile
    blackstart prepare blackstart.yaml
    blackstart fault replace worker
    blackstart heal
    echo version: $(docker exec $(docker ps --quiet --filter label=org.blackstart.service=worker) cat /version)`);
  expect(output).toContain('version: kept');
});

test('the gate starts no run for equal builds', async () => {
  const gate = `${await project('equal')}; blackstart gate --baseline HEAD`;
  expect(await engine.run(gate)).toEqual({
    code: 2,
    output: expect.stringContaining('no run would differ'),
  });
  expect(await must(`${gate} --accept shared`)).toContain('is identical');
});

test('the gate fails a build that no longer flushes, and lists only that image', async () => {
  const { code, output } = await engine.run(`${await project('worse')}
    sed -i s/always/no/ store/redis.conf
    blackstart gate --baseline HEAD`);
  expect(output).toContain('the image of store');
  expect(output).not.toContain('the image of worker');
  expect(output).toMatch(/fail.*lost/is);
  expect(code, output).toBe(1);
});

test('nothing is left behind', async () => {
  expect(await must('docker ps --all --quiet; docker volume ls --quiet')).toBe('');
});
