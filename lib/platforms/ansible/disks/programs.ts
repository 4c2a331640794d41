import { readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import type Docker from 'dockerode';
import { pack } from 'tar-stream';
import type { AttachedDisk } from './drive.ts';

/** What a container of images/machine needs to run programs/further-disks. */
export interface DiskAccess {
  readonly deviceRules: readonly string[];
  install(container: Docker.Container): Promise<void>;
}

export const PROGRAM = 'further-disks';

/** The kernel numbers a partition when it is made. A machine gets the files of only its own, and can make none. */
const PARTITIONS = 'b 259:* rwm';

export const accessTo = (disks: readonly AttachedDisk[]): DiskAccess => ({
  deviceRules: [
    ...disks.map(({ stored }) => `b 7:${stored.device.replace('/dev/loop', '')} rwm`),
    PARTITIONS,
  ],
  install: async (container) => {
    const archive = pack();
    const folder = join(import.meta.dirname, 'programs');
    for (const name of readdirSync(folder).filter((one) => one !== '__pycache__'))
      archive.entry({ name, mode: 0o755 }, readFileSync(join(folder, name)));
    const entries = disks.map(({ name, device, mib, stored }) => [
      name,
      { device, mib, loop: basename(stored.device) },
    ]);
    archive.entry({ name: 'disks.json' }, JSON.stringify(Object.fromEntries(entries)));
    archive.finalize();
    // This folder comes before the image's own programs in PATH.
    await container.putArchive(await buffer(archive), { path: '/usr/local/sbin' });
  },
});
