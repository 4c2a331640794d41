import type Docker from 'dockerode';
import { allAfterSettled } from '../../../core/async/all-after-settled.ts';
import type { MachineData } from '../../../core/cluster/disk.ts';
import { machineContainerName } from '../../docker/api/container-names.ts';
import { labels as labelNames } from '../../docker/api/labels.ts';
import { dockerDisk, type PoweredDisk } from '../../docker/disks/disk.ts';
import { machineData } from '../../docker/disks/machine-data.ts';
import type { DiskStore } from '../../docker/disks/store.ts';
import type { Mount } from '../project/project.ts';
import { mountForRun } from '../project/rewrite.ts';
import type { PlannedMount, Store } from '../project/storage.ts';
import { hostCopies } from './host-copies.ts';

export interface StorageOptions {
  readonly docker: Docker;
  readonly run: string;
  readonly image: string;
  readonly labels: Readonly<Record<string, string>>;
  readonly diskStore: DiskStore;
  /** The volume of `toolsVolume`. */
  readonly tools: string;
  readonly machines: readonly string[];
  readonly stores: readonly Store[];
}

export interface ProjectStorage {
  readonly disks: ReadonlyMap<string, PoweredDisk>;
  /** The stores of a machine that are written to. Erasing resets a copy to the user's files. */
  dataOf(machine: string, disk: PoweredDisk): MachineData;
  /** The mount with the run's storage in place of the user's. */
  mountOf(planned: PlannedMount): Mount;
  /** Creates those of these stores that the run lacks. */
  add(stores: readonly Store[]): Promise<void>;
  /** Brings copies to the state of these paths, and leaves what services have written. Resolves to the changed ones. */
  update(sources: ReadonlyMap<Store, string>): Promise<readonly Store[]>;
}

/** Creates the machines' disks and a volume for each store, and copies the user's files into them. */
export async function createStorage(options: StorageOptions): Promise<ProjectStorage> {
  const { docker, run, image, labels, diskStore, machines, stores } = options;
  const volumes = new Map<Store, string>();
  const diskOf = async (machine: string) => {
    const own = stores.filter((store) => store.machine === machine);
    const disk = await dockerDisk({
      docker,
      diskStore,
      machine,
      image,
      folders: own.length,
      barriers: 'on',
      tools: options.tools,
      // No service's name can follow the machine's with a dot.
      name: `${machineContainerName(run, machine)}.disk`,
      labels: { ...labels, [labelNames.machine]: machine },
    });
    for (const [index, store] of own.entries()) volumes.set(store, disk.volumes[index] ?? '');
    return [machine, disk] as const;
  };
  let shared = 0;
  const offDisk = async (store: Store): Promise<void> => {
    shared += 1;
    const Name = `blackstart-${run}.shared-${shared}`;
    await docker.createVolume({ Name, Labels: { ...labels }, DriverOpts: { ...store.tmpfs } });
    volumes.set(store, Name);
  };
  const [made] = await allAfterSettled([
    allAfterSettled(machines.map(diskOf)),
    allAfterSettled(stores.filter(({ machine }) => machine === undefined).map(offDisk)),
  ]);
  const disks = new Map(made);
  const copies = hostCopies(volumes, options);
  await copies.fill(stores);
  // On a server, the kernel has written a release's files back long before the next power cut.
  const sync = (some: readonly Store[]): Promise<unknown> =>
    allAfterSettled(
      made.flatMap(([name, disk]) => (some.some((one) => one.machine === name) ? disk.sync() : [])),
    );
  return {
    disks,
    add: async (wanted) => {
      const added = wanted.filter((store) => !volumes.has(store));
      for (const store of added) {
        const disk = disks.get(store.machine ?? '');
        if (disk === undefined) await offDisk(store);
        else volumes.set(store, await disk.addVolume());
      }
      await copies.fill(added);
      await sync(added);
    },
    update: async (sources) => {
      const changed = await copies.update(sources);
      await sync(changed);
      return changed;
    },
    dataOf: (machine, disk) => {
      const own = new Map(
        [...volumes].filter(([store]) => store.machine === machine && store.isWritten),
      );
      return machineData({
        docker,
        disk,
        image,
        volumes: [...own.values()],
        labels: { ...labels, [labelNames.machine]: machine },
        afterErase: () => copies.fill([...own.keys()]),
      });
    },
    mountOf: ({ mount, store }) => {
      if (store === undefined) return mount;
      return mountForRun(mount, { volume: volumes.get(store) ?? '', copy: copies.pathOf(store) });
    },
  };
}
