import type { FurtherDisk, MachineData } from '../../../core/cluster/disk.ts';
import { UsageError } from '../../../core/errors/errors.ts';
import { labels } from '../../docker/api/labels.ts';
import type { PoweredDisk } from '../../docker/disks/disk.ts';
import type { Building } from '../../docker/docker-platform.ts';
import { startDiskHelper } from '../machines/disk-helper.ts';
import { type DiskAccess, PROGRAM } from './programs.ts';

export interface DataOptions extends Building {
  readonly machine: string;
  readonly disk: PoweredDisk;
  readonly access: DiskAccess;
  /** By mount point, as programs/data.py prints them. */
  readonly mounts: object;
}

export interface DataOnDisks {
  /** These folders on any disk, and each disk or partition without a file system. */
  inFolders(folders: readonly string[]): MachineData;
  ofDisk(name: string): FurtherDisk['data'];
}

/** The data of a machine with further disks. It can be read or erased only while the machine has no power. */
export function dataOnDisks(options: DataOptions): DataOnDisks {
  const { machine, disk, access, mounts } = options;
  const run = async (order: 'find' | 'erase', data: object): Promise<string> => {
    await disk.mount();
    await using helper = await startDiskHelper(
      // With this label, a clean-up removes it before the disk store.
      { ...options, labels: { ...options.labels, [labels.machine]: machine } },
      {
        Binds: [`${disk.volume}:/disk:nocopy`],
        Tmpfs: { '/tools': 'dev' },
        CapAdd: ['SYS_ADMIN'],
        SecurityOpt: ['apparmor=unconfined', 'seccomp=unconfined'],
        DeviceCgroupRules: [...access.deviceRules],
      },
    );
    await access.install(helper.container);
    return await helper.run([PROGRAM, order, JSON.stringify(data)]);
  };
  const dataOf = (which: () => object): FurtherDisk['data'] => ({
    exists: async () => (await run('find', which())) !== '',
    erase: async () => {
      await run('erase', which());
      await disk.sync();
    },
  });
  return {
    ofDisk: (name) => dataOf(() => ({ disk: name })),
    inFolders: (folders) => ({
      ...dataOf(() => {
        if (folders.length > 0) return { folders, mounts };
        throw new UsageError(`${machine}: expected a data folder to erase, found none`, {
          hint: 'Name it in `data`, or wipe one whole disk with `device`.',
        });
      }),
      volumes: [],
      moveTo: () => Promise.reject(new RangeError('further disks cannot be moved')),
    }),
  };
}
