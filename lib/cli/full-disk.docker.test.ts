import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { smallDisk } from '../core/testing/small-disk.ts';
import { temporaryFolder } from '../core/testing/temporary-folder.ts';
import { labels } from '../platforms/docker/api/labels.ts';
import { connectOrStart } from './connect-docker.ts';
import { spawnBlackstart } from './testing/spawn-blackstart.ts';

const FULL = 'the disk is full (ENOSPC)';

/** A scenario file whose fault comes after this time. */
function scenarioFile(at: string): string {
  const scenario = {
    name: 'quick',
    title: 'The ledger is killed',
    topology: { ledger: { flush: 'before' } },
    workloads: [{ set: { on: 'ledger', ratePerSecond: 20 } }],
    schedule: [{ at, fault: { kill: { downFor: '1s' } }, target: 'all' }],
    timing: { steadyMs: '1s', stabilityMs: '1s' },
    expect: ['nothing-lost'],
  };
  return join(temporaryFolder({ 'quick.json': JSON.stringify(scenario) }), 'quick.json');
}

/** Checks that the runs in a folder have whole lines, no temporary file and no container. */
async function expectTidy(reports: string): Promise<void> {
  const { docker } = await connectOrStart();
  const histories = globSync('**/history.jsonl', { cwd: reports });
  expect(histories).not.toEqual([]);
  for (const path of histories) {
    const text = readFileSync(join(reports, path), 'utf8');
    expect(text).toMatch(/\}\n$/);
    const label = [`${labels.run}=${JSON.parse(text.slice(0, text.indexOf('\n'))).run}`];
    expect(await docker.listContainers({ all: true, filters: { label } })).toEqual([]);
  }
  expect(globSync('**/*.*.*', { cwd: reports })).toEqual([]);
}

test('a run stops when the disk fills under load, and removes its cluster', async (context) => {
  const disk = smallDisk(context);
  const run = spawnBlackstart(['run', scenarioFile('10m'), '--reports', disk.path]);
  await run.says('waiting for the cluster to be steady');
  disk.fill();
  const { code, output } = await run.ended;
  expect(code, output).toBe(3);
  expect(output).toContain(FULL);
  expect(output).not.toMatch(/This is a bug|truncated|report:/);
  await expectTidy(disk.path);
});

test('a run whose reports cannot be written prints its verdict, and exits with 3', async (context) => {
  const disk = smallDisk(context);
  const run = spawnBlackstart(['run', scenarioFile('1s'), '--reports', disk.path]);
  await run.says('waiting for the cluster to be steady');
  disk.leaveInodes(0);
  const { code, output } = await run.ended;
  expect(code, output).toBe(3);
  expect(output).toMatch(/ pass\b.*cannot write report\.html in .*no free inodes/s);
  await expectTidy(disk.path);
});

test('a cluster that is up ends when the disk fills, and `down` says why', async (context) => {
  const disk = smallDisk(context);
  const env = { XDG_STATE_HOME: temporaryFolder() };
  const up = await spawnBlackstart(
    ['up', scenarioFile('1s'), '--name', 'full', '--reports', disk.path],
    env,
  ).ended;
  expect(up.code, up.output).toBe(0);
  disk.fill();
  await expect
    .poll(async () => (await spawnBlackstart(['status', '--name', 'full'], env).ended).output, {
      timeout: 60_000,
      interval: 1_000,
    })
    .toContain(FULL);
  const { code, output } = await spawnBlackstart(['down'], env).ended;
  expect(code, output).toBe(3);
  expect(output).toContain(FULL);
  expect(output).not.toContain('truncated');
  await expectTidy(disk.path);
});
