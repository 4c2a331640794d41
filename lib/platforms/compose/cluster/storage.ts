import { existsSync } from 'node:fs';
import type Docker from 'dockerode';
import { allAfterSettled } from '../../../core/async/all-after-settled.ts';
import type { MachineData } from '../../../core/cluster/disk.ts';
import { HarnessError } from '../../../core/errors/errors.ts';
import { machineContainerName } from '../../docker/api/container-names.ts';
import { exec } from '../../docker/api/exec.ts';
import { labels as labelNames } from '../../docker/api/labels.ts';
import { withoutNetwork } from '../../docker/api/no-network.ts';
import { dockerDisk, type PoweredDisk } from '../../docker/disks/disk.ts';
import { machineData } from '../../docker/disks/machine-data.ts';
import type { DiskStore } from '../../docker/disks/store.ts';
import type { Mount } from '../project/project.ts';
import { mountForRun } from '../project/rewrite.ts';
import type { PlannedMount, Store } from '../project/storage.ts';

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
}

/** The name of a bind mount's copy in its volume. It may be a file, which cannot be a volume itself. */
const COPY = 'copy';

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
  const offDisk = async (store: Store, index: number) => {
    const Name = `blackstart-${run}.shared-${index + 1}`;
    await docker.createVolume({ Name, Labels: { ...labels }, DriverOpts: { ...store.tmpfs } });
    volumes.set(store, Name);
  };
  const [disks] = await allAfterSettled([
    allAfterSettled(machines.map(diskOf)),
    allAfterSettled(stores.filter(({ machine }) => machine === undefined).map(offDisk)),
  ]);
  const copies = await copyFromHost(volumes, options);
  return {
    disks: new Map(disks),
    dataOf: (machine, disk) => {
      const own = new Map(
        [...volumes].filter(([store]) => store.machine === machine && store.isWritten),
      );
      return machineData({
        docker,
        disk,
        image,
        volumes: stores.flatMap((store) => own.get(store) ?? []),
        labels: { ...labels, [labelNames.machine]: machine },
        afterErase: async () => {
          await copyFromHost(own, options);
        },
      });
    },
    mountOf: ({ mount, store }) => {
      if (store === undefined) return mount;
      return mountForRun(mount, { volume: volumes.get(store) ?? '', copy: copies.get(store) });
    },
  };
}

/**
 * Copies with owners and permissions, in a container that has the originals read-only. Resolves to
 * the paths of the bind mounts on the Docker host. A missing path becomes an empty folder, as in Docker.
 */
async function copyFromHost(
  volumes: ReadonlyMap<Store, string>,
  { docker, image, labels }: StorageOptions,
): Promise<ReadonlyMap<Store, string>> {
  const copied = [...volumes].flatMap(([store, volume]) =>
    store.copyOf === undefined ? [] : { store, volume, from: store.copyOf },
  );
  if (copied.length === 0) return new Map();
  const copier = await docker.createContainer({
    Image: image,
    // It has the machines' disks mounted, so it must be removed before the disk store.
    Labels: { ...labels, [labelNames.machine]: '' },
    ...withoutNetwork({
      Binds: copied.map(({ volume }, index) => `${volume}:/to/${index}:nocopy`),
      Mounts: copied.flatMap(({ from }, index) =>
        existsSync(from)
          ? { Type: 'bind' as const, Source: from, Target: `/from/${index}`, ReadOnly: true }
          : [],
      ),
    }),
  });
  await copier.start();
  const script = copied
    .map(({ store, from }, index) => {
      const to = store.isBindMount ? `/to/${index}/${COPY}` : `/to/${index}`;
      return existsSync(from) ? `cp -aT /from/${index} ${to}` : `mkdir -p ${to}`;
    })
    .join(' && ');
  const { exitCode, output } = await exec(docker, copier, ['sh', '-c', script]);
  await copier.remove({ force: true });
  if (exitCode !== 0) {
    throw new HarnessError('DISK', `the mounted files could not be copied: ${output.trim()}`, {
      hint: "A machine's disk has 2 GiB.",
    });
  }
  return new Map(
    await allAfterSettled(
      copied
        .filter(({ store }) => store.isBindMount)
        .map(async ({ store, volume }) => {
          const { Mountpoint: mountpoint, Options: settings } = await docker
            .getVolume(volume)
            .inspect();
          return [store, `${settings?.['device'] ?? mountpoint}/${COPY}`] as const;
        }),
    ),
  );
}
