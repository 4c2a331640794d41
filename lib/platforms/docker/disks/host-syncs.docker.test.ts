import { setTimeout } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { silent } from '../../../core/async/progress.ts';
import { galera } from '../../../index.ts';
import { exec } from '../api/exec.ts';
import { helperRun } from '../api/labels.ts';
import { removeRun } from '../cleanup/leftovers.ts';
import { IMAGES_FOLDER } from '../images/built-in.ts';
import { setUp } from '../setup/set-up.ts';
import { dockerDisk } from './disk.ts';
import { startDiskStore } from './store.ts';

/** Longer than the 5 s after which ext4 commits its journal. */
const IDLE_MS = 6_000;

test('the disk store notices each sync of the host, and not that of a machine', async () => {
  const { docker, images } = await setUp({
    images: ['machine'],
    folder: IMAGES_FOLDER,
    env: process.env,
    progress: silent,
  });
  const { run, labels } = helperRun('test');
  const common = { docker, run, labels, image: images.get('machine') ?? '' };
  await using made = new AsyncDisposableStack();
  made.defer(() => removeRun(docker, run));
  // Its disks are resized.
  const topology = galera({ preloadMiB: 1 });
  const diskStore = made.use(
    await startDiskStore({ ...common, topology, medium: 'memory', disks: 'plain' }),
  );
  const machine = { machine: 'm1', name: `blackstart-${run}-m1`, folders: 0 };
  const disk = await dockerDisk({ ...common, ...machine, diskStore, barriers: 'on' });
  await disk.tryWrite();
  await disk.sync();
  await disk.snapshot();
  await setTimeout(IDLE_MS);
  expect(diskStore.hostSyncs).toEqual([]);
  for (const _ of ['first', 'second']) {
    const { length } = diskStore.hostSyncs;
    await exec(docker, diskStore.container, ['sync']);
    await expect
      .poll(() => diskStore.hostSyncs.length, { timeout: 10_000 })
      .toBeGreaterThan(length);
  }
});
