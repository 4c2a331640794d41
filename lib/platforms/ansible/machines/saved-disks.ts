import { createHash, randomUUID } from 'node:crypto';
import { freemem } from 'node:os';
import { allAfterSettled } from '../../../core/async/all-after-settled.ts';
import { messageOf, UsageError } from '../../../core/errors/errors.ts';
import { OWN_IMAGE } from '../../../model/cluster/image-name.ts';
import { type DiskHelper, startDiskHelper } from '../../docker/disks/helper.ts';
import type { DiskStore } from '../../docker/disks/store.ts';
import type { Building } from '../../docker/docker-platform.ts';
import { imageDigest } from '../../docker/images/find.ts';
import { named, storedName } from '../disks/device-names.ts';
import type { PlannedHost } from '../plan.ts';

// Disks are kept between runs in a "place": the absolute path of a folder, or the name of a volume.

/** Resolves to the place with this key. If there is none, `make` fills an empty one. */
export type CachedRoot = (key: string, make: (place: string) => Promise<void>) => Promise<string>;

export interface DisksOptions extends Building {
  readonly store: DiskStore;
  readonly hosts: readonly PlannedHost[];
}

const ROOT = '/place/root.disk';
const savedFile = (disk: string): string => `/place/${disk}.disk`;
const disksOf = ({ name, disks = [] }: PlannedHost): readonly string[] => [
  name,
  ...named(disks).map((disk) => storedName(name, disk)),
];

/** Puts a disk with the files of its image into the disk store, for each machine. */
export async function loadImages(
  options: DisksOptions,
  cachedRoot: CachedRoot = forThisRun(options),
): Promise<void> {
  const { docker, store, hosts, imageOf } = options;
  for (const [image, all] of Map.groupBy(hosts, (host) => host.image)) {
    const tag = image.startsWith(OWN_IMAGE) ? image.slice(OWN_IMAGE.length) : imageOf(image);
    const digest = imageDigest(await docker.getImage(tag).inspect());
    for (const [diskMiB, same] of Map.groupBy(all, (host) => host.diskMiB)) {
      const key = createHash('sha256')
        .update(`${digest} ${diskMiB} ${imageOf('machine')}`)
        .digest('hex');
      const place = await cachedRoot(key.slice(0, 24), (to) =>
        makeRoot({ tag, diskMiB, to }, options),
      );
      await using helper = await besideStore(`${place}:/place:ro`, options);
      await helper.run([
        'guest-disk',
        'load',
        ROOT,
        ...same.map(({ name }) => storedFile(store, name)),
      ]);
    }
  }
}

const forThisRun =
  ({ docker, run, labels }: Building): CachedRoot =>
  async (key, make) => {
    const Name = `blackstart-${run}.${key}`;
    await docker.createVolume({ Name, Labels: { ...labels } });
    await make(Name);
    return Name;
  };

async function makeRoot(
  { tag, diskMiB, to }: { readonly tag: string; readonly diskMiB: number; readonly to: string },
  options: Building,
): Promise<void> {
  const { docker, labels, progress } = options;
  progress(`making a disk of ${tag}`);
  await using helper = await startDiskHelper(options, {
    Binds: [`${to}:/place`],
    Tmpfs: { '/mnt': '' },
  });
  const source = await docker.createContainer({
    Image: tag,
    Entrypoint: ['true'],
    Labels: { ...labels },
  });
  const files = await source.export();
  await helper.run(['guest-disk', 'make', ROOT, String(diskMiB)], files).catch((cause: unknown) => {
    if (!/Could not allocate|too (big|small)/.test(messageOf(cause))) throw cause;
    throw new UsageError(`diskSize: expected room for the files of ${tag}, found ${diskMiB} MiB`, {
      hint: 'Make it larger. Only written data takes space.',
      cause,
    });
  });
  await source.remove({ v: true });
}

/** Copies the disks that `saveSnapshots` has written into the disk store. */
export async function loadSaved(from: string, options: DisksOptions): Promise<void> {
  const { store, hosts } = options;
  const disks = hosts.flatMap(disksOf);
  await using helper = await besideStore(`${from}:/place:ro`, options);
  const neededMiB = Number(await helper.run(['guest-disk', 'used', ...disks.map(savedFile)]));
  const freeMiB = Math.round(freemem() / 2 ** 20);
  if (store.medium === 'memory' && neededMiB > freeMiB)
    throw new UsageError(
      `expected ${neededMiB} MiB of free memory for the machines' disks, found ${freeMiB} MiB`,
      {
        hint: 'Set BLACKSTART_DISK_STORE=disk, or select fewer hosts with `groups`.',
      },
    );
  await allAfterSettled(
    disks.map((disk) =>
      helper.run(['guest-disk', 'load', savedFile(disk), storedFile(store, disk)]),
    ),
  );
}

/** Copies the last snapshot of each disk out of the disk store. */
export async function saveSnapshots(
  to: string,
  options: DisksOptions,
  onTaken?: () => void,
): Promise<void> {
  const { store, hosts } = options;
  const disks = hosts.flatMap(disksOf);
  await using helper = await besideStore(`${to}:/place`, options);
  // Rename the snapshots first. A machine that reboots during the copy would be reset to a snapshot with the usual
  // name.
  const suffix = randomUUID();
  const taken = (disk: string): string => `${storedFile(store, disk)}.${suffix}`;
  await allAfterSettled(
    disks.map((disk) => helper.run(['mv', `${storedFile(store, disk)}.cut`, taken(disk)])),
  );
  onTaken?.();
  await allAfterSettled(
    disks.map((disk) => helper.run(['guest-disk', 'save', taken(disk), savedFile(disk)])),
  );
}

/** The disk store runs already, and cannot get another mount. This helper reaches its files through /proc. */
const besideStore = (bind: string, options: DisksOptions): Promise<DiskHelper> =>
  startDiskHelper(options, {
    Binds: [bind],
    PidMode: `container:${options.store.container.id}`,
    CapAdd: ['SYS_PTRACE'],
    SecurityOpt: ['apparmor=unconfined'],
  });

const storedFile = (store: DiskStore, disk: string): string => `/proc/1/root${store.fileOf(disk)}`;
