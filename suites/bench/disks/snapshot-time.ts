import { monotonicClock } from '../../../lib/core/async/clock.ts';
import { exec } from '../../../lib/platforms/docker/api/exec.ts';
import { helperRun } from '../../../lib/platforms/docker/api/labels.ts';
import { removeRun } from '../../../lib/platforms/docker/cleanup/leftovers.ts';
import { dockerDisk, type PoweredDisk } from '../../../lib/platforms/docker/disks/disk.ts';
import { startDiskStore } from '../../../lib/platforms/docker/disks/store.ts';
import type { Ready } from '../../../lib/platforms/docker/setup/set-up.ts';
import { elapsed, repeated, type Timing, timed, timingOf } from '../timing.ts';

export interface SnapshotTimes {
  /** From the command until the snapshot is complete, while the disk is being written to. */
  readonly ours: Timing;
  /** A sparse `cp` of the same image, without concurrent writes. */
  readonly plain: Timing;
}

const MACHINE = 'bench';
/** The amount of data on the 2 GiB disk. */
export const FILLED_MIB = 256;
const WRITING = '/disk/writing';

const fillDisk = `head -c ${FILLED_MIB}M /dev/urandom > /disk/filled && sync`;
const keepWriting = `touch ${WRITING}; while [ -e ${WRITING} ]; do dd if=/dev/urandom of=/disk/live bs=64K count=16 conv=fsync; done`;

/** Times a snapshot of a machine's disk, and a full copy of it. */
export async function snapshotTimes({ docker, images }: Ready): Promise<SnapshotTimes> {
  const { run, labels } = helperRun('bench');
  const image = images.get('machine') ?? '';
  await using made = new AsyncDisposableStack();
  made.defer(() => removeRun(docker, run));
  const diskStore = made.use(
    await startDiskStore({ docker, run, image, labels, medium: 'memory', disks: 'faulty' }),
  );
  const name = `blackstart-${run}-${MACHINE}`;
  const disk = await dockerDisk({
    docker,
    diskStore,
    machine: MACHINE,
    image,
    name,
    labels,
    folders: 0,
    barriers: 'on',
  });
  const inContainer = (container: string, script: string) =>
    mustDo(docker, container, ['bash', '-c', script]);
  await inContainer(`${name}-keeper`, fillDisk);
  const writing = inContainer(`${name}-keeper`, keepWriting);
  const ours = await whileWriting(disk);
  await inContainer(`${name}-keeper`, `rm ${WRITING}`);
  await writing;
  const file = `/rack/blackstart-${run}~${MACHINE}`;
  const copy = `cp --reflink=never --sparse=auto ${file} ${file}.copy`;
  const plain = await timed(5, async () => {
    const took = await elapsed(() => inContainer(`blackstart-${run}-rack`, copy));
    await inContainer(`blackstart-${run}-rack`, `rm ${file}.copy`);
    return took;
  });
  return { ours, plain };
}

async function whileWriting(disk: PoweredDisk): Promise<Timing> {
  const times = await repeated(20, async () => {
    await monotonicClock.sleep(50);
    return elapsed(() => disk.snapshot({ keptPercent: 50, seed: 1 }));
  });
  return timingOf(times);
}

async function mustDo(
  docker: Ready['docker'],
  container: string,
  command: readonly string[],
): Promise<void> {
  const { exitCode, output } = await exec(docker, docker.getContainer(container), command);
  if (exitCode !== 0) throw new Error(`${command.join(' ')}: ${output.trim()}`);
}
