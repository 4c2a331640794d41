import { totalmem } from 'node:os';
import { join } from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { setUpCompose } from '../../../cli/testing/compose-examples.ts';
import { temporaryFolder } from '../../../core/testing/temporary-folder.ts';
import { runScenario } from '../../../run/run-scenario.ts';
import { readScenario } from '../../../scenario/files/read-scenario.ts';

beforeAll(setUpCompose);

/** Runs these scripts as setup steps on one machine with a volume, and resolves to the error of the run. */
async function errorAfter(scripts: readonly string[], setting = '') {
  const steps = scripts.map((command) => ({ step: { exec: { command } }, target: 'all' }));
  const folder = temporaryFolder({
    Dockerfile:
      'ARG BASE\nFROM $BASE\nRUN apt-get update && apt-get install -y --no-install-recommends memcached',
    'compose.yaml': `
services:
  app:
    build: { context: ., args: { BASE: "$BLACKSTART_BASE_IMAGE" } }
    command: [memcached, --user=nobody]
    volumes: [/data]`,
    'disk.yaml': `
name: disk
title: A disk
topology: { compose: { files: [compose.yaml], systems: { cache: { protocol: memcached, nodes: [app] } }, ${setting} } }
workloads: [cache: { on: cache, ratePerSecond: 20 }]
setup: ${JSON.stringify(steps)}
schedule: [{ at: 0s, fault: { none: { lasts: 100ms } }, target: all }]
expect: []
timing: { steadyMs: 500ms, stabilityMs: 200ms }`,
  });
  const { report } = await runScenario(readScenario(join(folder, 'disk.yaml')), {
    reports: join(folder, 'reports'),
  });
  return report.history.events.of('end')[0]?.error;
}

const FREE = '$(df --output=avail -B1 /data | tail -n 1)';
const write = (file: string, mib: number): string =>
  `dd if=/dev/zero of=/data/${file} bs=1M count=${mib} conv=fsync`;

test('a disk shows more free space than twice the memory, and deleted data takes no room', async () => {
  const error = await errorAfter([
    `test ${FREE} -gt ${2 * totalmem()}`,
    `for n in 1 2 3 4; do mkdir /data/$n && ${write('$n/file', 700)} && rm /data/$n/file && sync; done; sleep 3`,
  ]);
  expect(error).toBeUndefined();
});

test('more data than the disks may hold ends the run with an error', async () => {
  expect(await errorAfter([`${write('file', 2_800)}; sleep 600`])).toMatchObject({
    message: expect.stringContaining('more than the 2048 MiB'),
    hint: expect.stringContaining('`diskSize`'),
  });
});

test('diskSize sets the size of a disk', async () => {
  const isOneGiB = `test ${FREE} -gt ${800 * 2 ** 20} -a ${FREE} -lt ${2 ** 30}`;
  expect(await errorAfter([isOneGiB], 'diskSize: 1GiB')).toBeUndefined();
});
