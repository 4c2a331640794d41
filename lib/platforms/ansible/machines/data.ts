import type { MachineData } from '../../../core/cluster/disk.ts';
import { UsageError } from '../../../core/errors/errors.ts';
import type { PoweredDisk } from '../../docker/disks/disk.ts';
import type { Building } from '../../docker/docker-platform.ts';
import { startDiskHelper } from './disk-helper.ts';

export interface GuestDataOptions extends Building {
  readonly machine: string;
  readonly disk: PoweredDisk;
  readonly folders: readonly string[];
}

/** The data folders of a machine. Its operating system is on the same disk, and stays. */
export function guestData(options: GuestDataOptions): MachineData {
  const { machine, disk, folders } = options;
  const volumes = folders.map((folder) => `${disk.volume}:${folder}`);
  /** See images/machine/guest/guest-data. */
  const run = async (order: string, data: readonly string[]): Promise<string> => {
    if (folders.length === 0)
      throw new UsageError(`${machine}: expected a data folder to erase or move, found none`, {
        hint: 'Its disk also holds its operating system. Target a machine with a node that stores data.',
      });
    await disk.mount();
    const disks = new Set(data.map((one) => one.split(':')[0]));
    await using helper = await startDiskHelper(options, {
      Binds: [...disks].map((volume) => `${volume}:/disks/${volume}:nocopy`),
    });
    return await helper.run(['guest-data', order, ...data]);
  };
  const erase = async (): Promise<void> => {
    await run('erase', volumes);
    await disk.sync();
  };
  return {
    volumes,
    erase,
    exists: async () => (await run('find', volumes)) !== '',
    moveTo: async (target) => {
      await target.erase();
      await run(
        'copy',
        volumes.flatMap((from, index) => [from, target.volumes[index] ?? '']),
      );
      await erase();
    },
  };
}
