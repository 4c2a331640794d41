import { exec } from '../../lib/platforms/docker/api/exec.ts';
import { helperRun } from '../../lib/platforms/docker/api/labels.ts';
import { removeRun } from '../../lib/platforms/docker/cleanup/leftovers.ts';
import { dockerDisk } from '../../lib/platforms/docker/disks/disk.ts';
import { type DiskStoreOptions, startDiskStore } from '../../lib/platforms/docker/disks/store.ts';
import type { Ready } from '../../lib/platforms/docker/setup/set-up.ts';
import { targetLine, timingTable } from './tables.ts';
import { elapsed, type Timing, timed } from './timing.ts';

const FLUSHES = 1_000;
const write = ['dd', 'if=/dev/zero', 'of=/disk/flushed', 'bs=4K', `count=${FLUSHES}`, 'oflag=sync'];

/** The cost of the simulated drive cache. */
export async function flushTimes(ready: Ready): Promise<string> {
  const [cached, plain] = [await flushTime(ready, 'faulty'), await flushTime(ready, 'plain')];
  const table = timingTable([
    { what: '4 KiB written and flushed, on a drive with a cache', timing: cached },
    { what: 'the same on a disk without one', timing: plain },
  ]);
  const what = 'Time that the drive cache adds to a flush (medians)';
  const foundMs = Math.max(0, cached.medianMs - plain.medianMs);
  return `${table}\n${targetLine({ what, foundMs, atMostMs: 0.2 })}`;
}

/**
 * The time to write and flush 4 KiB on a machine's disk, with a drive cache (`faulty`) or without.
 */
async function flushTime(
  { docker, images }: Ready,
  disks: DiskStoreOptions['disks'],
): Promise<Timing> {
  const { run, labels } = helperRun('bench');
  const common = { docker, image: images.get('machine') ?? '', labels };
  await using made = new AsyncDisposableStack();
  made.defer(() => removeRun(docker, run));
  const diskStore = made.use(await startDiskStore({ ...common, run, medium: 'memory', disks }));
  const name = `blackstart-${run}-bench`;
  await dockerDisk({ ...common, diskStore, machine: 'bench', name, folders: 0, barriers: 'on' });
  const flushAll = async (): Promise<void> => {
    const { exitCode, output } = await exec(docker, docker.getContainer(`${name}-keeper`), write);
    if (exitCode !== 0) throw new Error(`${write.join(' ')}: ${output.trim()}`);
  };
  // Without `await`, the resources would be disposed of too early.
  return await timed(5, async () => (await elapsed(flushAll)) / FLUSHES);
}
