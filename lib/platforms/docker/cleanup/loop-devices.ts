import { readdirSync } from 'node:fs';
import type Docker from 'dockerode';
import { HarnessError } from '../../../core/errors/errors.ts';
import { exec } from '../api/exec.ts';
import { helperRun } from '../api/labels.ts';
import type { OwnerState } from '../api/owner.ts';
import { startWithDiskPrivileges } from '../disks/store.ts';
import { readIfThere } from '../host/read-if-there.ts';

/** A loop device whose backing file names its run: blackstart-<run>~<machine>. */
export interface OwnedLoop {
  readonly number: string;
  readonly run: string;
  readonly file: string;
}

const OWNED = /\/blackstart-([^/~]+)~/;

/** The loop devices of this host that are backed by a disk of a run. Other hosts cannot be seen. */
export function ownedLoops(): readonly OwnedLoop[] {
  return devices().flatMap((device) => {
    const file = readIfThere(`/sys/block/${device}/loop/backing_file`)?.trim() ?? '';
    const run = file.match(OWNED)?.[1];
    return run === undefined ? [] : [{ number: device.slice('loop'.length), run, file }];
  });
}

/**
 * The owner state of loop devices whose run this Docker daemon does not know. If another daemon on
 * this kernel owns them, their files are in folders of its disk store. Once that store is
 * unmounted, the kernel shows the files without a folder.
 */
export const ownerStateOfLoops = (loops: readonly Pick<OwnedLoop, 'file'>[]): OwnerState =>
  loops.every(({ file }) => file.startsWith('/blackstart-')) ? 'dead' : 'elsewhere';

function devices(): readonly string[] {
  try {
    return readdirSync('/sys/block').filter((name) => /^loop\d+$/.test(name));
  } catch {
    // This is not Linux, so Docker runs on another host.
    return [];
  }
}

/**
 * Detaches loop devices from inside a container, so that access to Docker is the only privilege
 * needed.
 */
export async function detachLoops(
  docker: Docker,
  loops: readonly OwnedLoop[],
  image: string,
): Promise<void> {
  if (loops.length === 0) return;
  const { run, labels } = helperRun('detach');
  const container = await startWithDiskPrivileges(docker, {
    name: `blackstart-${run}`,
    Image: image,
    Labels: labels,
  });
  try {
    await execOrThrow(docker, container, ['mount', '-t', 'devtmpfs', 'devtmpfs', '/dev']);
    // Detach the disks first, then the disk store that contains them.
    const ordered = loops.toSorted((one, other) => isDiskStore(one) - isDiskStore(other));
    await execOrThrow(docker, container, [
      'rack',
      'detach',
      ...ordered.map(({ number }) => number),
    ]);
  } finally {
    await container.remove({ force: true });
  }
}

/** Runs a command and throws if it fails, so that a failed detach is not taken for a success. */
async function execOrThrow(
  docker: Docker,
  container: Docker.Container,
  command: readonly string[],
): Promise<void> {
  const { exitCode, output } = await exec(docker, container, command);
  if (exitCode === 0) return;
  throw new HarnessError('LOOP', `${command.join(' ')}: ${output.trim() || `code ${exitCode}`}`, {
    hint: 'See `losetup --list` for what still uses them, then `blackstart clean` again.',
  });
}

const isDiskStore = ({ file }: OwnedLoop): number => (/~rack\b/.test(file) ? 1 : 0);
