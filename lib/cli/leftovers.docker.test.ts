import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type Docker from 'dockerode';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { fixtureFolder, packageFolder } from '../core/package-folder.ts';
import { removeAbandonedRuns } from '../platforms/docker/cleanup/leftovers.ts';
import { setUp } from '../platforms/docker/setup/set-up.ts';
import { leftBehind } from './testing/left-behind.ts';
import { spawnBlackstart } from './testing/spawn-blackstart.ts';

let docker: Docker;
let machineImage = '';
let reports = '';

beforeAll(async () => {
  const folder = join(packageFolder, 'images');
  const ready = await setUp({
    images: ['machine'],
    folder,
    env: process.env,
    progress: console.error,
  });
  docker = ready.docker;
  machineImage = ready.images.get('machine') ?? '';
  reports = mkdtempSync(join(tmpdir(), 'blackstart-test-'));
});
afterAll(() => rmSync(reports, { recursive: true }));

const runNone = () => spawnBlackstart(['run', 'galera-none', '--reports', reports]);

test('what a killed run left is removed by the next command, and nothing else is', async () => {
  await using foreign = new AsyncDisposableStack();
  const container = await docker.createContainer({ Image: machineImage, name: 'not-ours' });
  foreign.defer(() => container.remove({ force: true }));
  const network = await docker.createNetwork({ Name: 'not-ours' });
  foreign.defer(() => network.remove());
  await docker.createVolume({ Name: 'not-ours' });
  const volume = docker.getVolume('not-ours');
  foreign.defer(() => volume.remove());
  const { child, ended, says } = runNone();
  await says('waiting for 3 Galera nodes');
  child.kill('SIGKILL');
  await ended;
  expect(await leftBehind(docker)).not.toEqual([]);
  const { code, output } = await spawnBlackstart(['clean']).ended;
  expect(code, output).toBe(0);
  expect(output).toContain('removed run');
  expect(await leftBehind(docker)).toEqual([expect.stringContaining('not-ours')]);
  for (const thing of [container, network, volume]) await thing.inspect();
});

test('the history of a killed run can be judged, as unknown', async () => {
  const folders = readdirSync(reports).filter((name) => name.endsWith('galera-none'));
  const { code, output } = await spawnBlackstart([
    'judge',
    join(reports, folders[0] ?? '', 'history.jsonl'),
  ]).ended;
  expect(code, output).toBe(2);
  expect(output).toContain('truncated');
});

test('an interrupted run undoes its faults, reports an error and leaves nothing', async () => {
  const { child, ended, says } = runNone();
  await says('waiting for the cluster to be steady');
  child.kill('SIGINT');
  const { code, output } = await ended;
  expect(code, output).toBe(3);
  expect(output).toContain('interrupted by SIGINT');
  const results = readFileSync(join(reports, 'latest', 'results.json'), 'utf8');
  expect(JSON.parse(results)).toMatchObject({ verdict: 'error' });
  expect(await leftBehind(docker)).toEqual([]);
});

test('a gate that is interrupted leaves nothing either', async () => {
  const change = join(reports, 'change');
  mkdirSync(change);
  writeFileSync(join(change, 'zz-change.cnf'), '[mariadbd]\nmax_connections = 321\n');
  const words = ['gate', '--candidate', change, '--scenario', 'galera-none', '--reports', reports];
  const { child, ended, says } = spawnBlackstart(words);
  await says('sample 1');
  child.kill('SIGINT');
  const { code, output } = await ended;
  expect(code, output).toBe(3);
  expect(await leftBehind(docker)).toEqual([]);
});

test('a run that is terminated during its faults undoes them in reverse order and writes a report', async () => {
  const words = ['run', 'havoc', '--suites', fixtureFolder('suites'), '--reports', reports];
  const { child, ended, says } = spawnBlackstart(words);
  await says('disk-full on');
  child.kill('SIGTERM');
  const { code, output } = await ended;
  expect(code, output).toBe(3);
  expect(output).toContain('interrupted by SIGTERM');
  const results = JSON.parse(readFileSync(join(reports, 'latest', 'results.json'), 'utf8'));
  expect(results).toMatchObject({ verdict: 'error' });
  expect(readFileSync(join(reports, 'latest', 'report.html'), 'utf8')).toContain('SIGTERM');
  expect(await leftBehind(docker)).toEqual([]);
});

test('runs that start together can all remove what a killed run left', async () => {
  const words = ['run', 'havoc', '--suites', fixtureFolder('suites'), '--reports', reports];
  const { child, ended, says } = spawnBlackstart(words);
  await says('injecting faults');
  child.kill('SIGKILL');
  await ended;
  const results = await Promise.allSettled(
    [1, 2, 3].map(() => removeAbandonedRuns(docker, { kept: 'leave' })),
  );
  for (const result of results)
    expect(result).toEqual({ status: 'fulfilled', value: [expect.anything()] });
  expect(await leftBehind(docker)).toEqual([]);
});

test('a run that is killed while a service waits for a stalled disk leaves nothing', async () => {
  const scenario = {
    name: 'stalled',
    title: 'A disk stalls for an hour',
    topology: { ledger: { flush: 'before' } },
    workloads: [{ set: { on: 'ledger' } }],
    schedule: [
      { at: '0s', fault: { 'disk-stall': { lasts: '60m' } }, target: { machine: 1 } },
      { at: '2s', fault: { none: { lasts: '60m' } }, target: { machine: 1 } },
    ],
    expect: ['nothing-lost'],
  };
  const file = join(reports, 'stalled.json');
  writeFileSync(file, JSON.stringify(scenario));
  const { child, ended, says } = spawnBlackstart(['run', file, '--reports', reports]);
  await says('fault 2: none');
  child.kill('SIGKILL');
  await ended;
  const { code, output } = await spawnBlackstart(['clean']).ended;
  expect(code, output).toBe(0);
  expect(await leftBehind(docker)).toEqual([]);
});

test('a subnet that is in use is refused by name, and nothing is left', async () => {
  // A subnet that no concurrent run uses.
  const subnet = '198.18.31.0/24';
  const network = await docker.createNetwork({
    Name: 'not-ours',
    IPAM: { Driver: 'default', Config: [{ Subnet: subnet }] },
  });
  try {
    const run = spawnBlackstart(['run', 'galera-none', '--reports', reports], {
      BLACKSTART_SUBNET: subnet,
    });
    const { code, output } = await run.ended;
    expect(code, output).toBe(64);
    expect(output).toContain(`${subnet} is in use`);
    expect(await leftBehind(docker)).toEqual([]);
  } finally {
    await network.remove();
  }
});
