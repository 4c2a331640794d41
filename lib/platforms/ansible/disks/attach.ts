import { readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import type Docker from 'dockerode';
import { pack } from 'tar-stream';
import { allAfterSettled } from '../../../core/async/all-after-settled.ts';
import { HarnessError, UsageError } from '../../../core/errors/errors.ts';
import {
  type CacheLoss,
  type CacheLossPolicy,
  type FurtherDisk,
  type MachineData,
  type MachineDisk,
  workingDisk,
} from '../../../model/cluster/disk.ts';
import type { ExecResult } from '../../../model/cluster/service.ts';
import { exec } from '../../docker/api/exec.ts';
import { labels } from '../../docker/api/labels.ts';
import { type DataPlace, dataFiles } from '../../docker/disks/data-files.ts';
import { dialText, diskProbes, type PoweredDisk } from '../../docker/disks/disk.ts';
import { startDiskHelper } from '../../docker/disks/helper.ts';
import type { StoredDisk } from '../../docker/disks/store.ts';
import type { Building } from '../../docker/docker-platform.ts';
import type { Agent } from '../../docker/machines/agent.ts';
import { launcherName } from '../machines/guest.ts';
import type { DisksOptions } from '../machines/saved-disks.ts';
import type { PlannedHost } from '../plan.ts';
import { type NamedDisk, named, storedName } from './device-names.ts';

/** The disks of a whole machine. They lose power, and are flushed and saved, together. */
export interface GuestDisks extends PoweredDisk {
  /** Set if it has further disks. */
  readonly more?: DiskAccess & {
    /** Takes the agent of each new launcher. */
    follow(agent: Agent): void;
    dataIn(places: readonly DataPlace[]): MachineDisk['data'];
  };
}

/** Adds the further disks of a host to its root disk. They are blank, unless the disk store has their images. */
export async function withFurtherDisks(
  root: PoweredDisk,
  host: PlannedHost,
  options: DisksOptions,
): Promise<GuestDisks> {
  if (host.disks === undefined) return root;
  const { docker, store } = options;
  const disks = await allAfterSettled(
    named(host.disks).map(async (disk) => ({
      ...disk,
      stored: await store.attach(storedName(host.name, disk), { rawMiB: disk.mib + SPARE_MIB }),
    })),
  );
  const { ask, freeze, follow } = launcherOf(host.name, options);
  const mounts = {};
  // A boot may not have mounted all yet, so earlier mounts are kept.
  const readMounts = async () => Object.assign(mounts, JSON.parse((await ask('mounts')) ?? '{}'));
  let isCut = false;
  const all: PoweredDisk = {
    ...root,
    sync: async () => {
      await allAfterSettled([root.sync(), ask('sync'), readMounts()]);
      await allAfterSettled(disks.map(({ stored }) => stored.flush()));
    },
    snapshot: async (cache) => {
      const loss = await snapshotAll({ root, disks, freeze }, cache);
      await readMounts();
      return loss;
    },
    cut: () => {
      isCut = true;
      return root.cut();
    },
    mount: async () => {
      const swapped = isCut ? disks : [];
      isCut = false;
      await allAfterSettled([root.mount(), ...swapped.map(({ stored }) => stored.swap())]);
    },
  };
  const access = accessTo(disks);
  const data = dataOnDisks({ ...options, machine: host.name, disk: all, access, mounts });
  const inStore = (command: readonly string[]) => exec(docker, store.container, command);
  return {
    ...all,
    further: disks.map((disk) => ({
      ...driveOf(disk, { inStore, ask }),
      data: data.ofDisk(disk.name),
    })),
    more: { ...access, follow, dataIn: data.inFolders },
  };
}

interface Together extends Pick<InLauncher, 'freeze'> {
  readonly root: Pick<PoweredDisk, 'snapshot'>;
  readonly disks: readonly { device: string; stored: Pick<AttachedDisk['stored'], 'snapshot'> }[];
}

/** Freezes the machine meanwhile. Otherwise one disk could have a write without the earlier one on another, such as its log entry. */
export async function snapshotAll(
  { root, disks, freeze }: Together,
  cache: CacheLossPolicy | undefined,
): Promise<CacheLoss | undefined> {
  await freeze('1');
  const [loss, further] = await allAfterSettled([
    root.snapshot(cache),
    allAfterSettled(
      disks.map(async ({ device, stored }) => [device, await stored.snapshot(cache)] as const),
    ),
  ]).finally(() => freeze('0'));
  return loss && { ...loss, further: new Map(further) };
}

interface InLauncher {
  ask(...words: readonly string[]): Promise<string | undefined>;
  /**
   * Freezes or thaws the machine. It takes milliseconds, so the machine cannot flush data that a power cut must lose.
   */
  freeze(state: '1' | '0'): Promise<unknown>;
  follow(agent: Agent): void;
}

/** A machine may shut down by itself at any time. Its disks are then unmounted, and nothing is left to do. */
function launcherOf(machine: string, { docker, run }: DisksOptions): InLauncher {
  const container = docker.getContainer(launcherName(run, machine));
  let agent: Agent | undefined;
  const unlessOff = async (act: (own: Agent) => Promise<ExecResult>) => {
    const own = agent;
    if (own === undefined) return undefined;
    const { exitCode, output } = await act(own).catch((error: unknown) => ({
      exitCode: -1,
      output: String(error),
    }));
    if (exitCode === 0) return output.trim();
    const isOn = await own.exec(['true']).then(
      () => true,
      () => false,
    );
    if (!isOn) return undefined;
    throw new HarnessError('DISK', `the disks of ${machine}: ${output.trim().split('\n').at(-1)}`, {
      hint: 'Another disk fault may be active on this machine.',
    });
  };
  return {
    ask: (...words) => unlessOff(() => exec(docker, container, [PROGRAM, ...words])),
    freeze: (state) => unlessOff((own) => own.exec(['freeze-guest', state])),
    follow: (own) => {
      agent = own;
    },
  };
}

interface DataOptions extends Building {
  readonly machine: string;
  readonly disk: PoweredDisk;
  readonly access: DiskAccess;
  /** By mount point, as programs/data.py prints them. */
  readonly mounts: object;
}

interface DataOnDisks {
  /** The data in these folders on any disk, and on each disk or partition without a file system. */
  inFolders(places: readonly DataPlace[]): MachineData;
  ofDisk(name: string): FurtherDisk['data'];
}

/** The data of a machine with further disks. It can be erased only while the machine has no power. */
function dataOnDisks(options: DataOptions): DataOnDisks {
  const { machine, disk, access, mounts } = options;
  // With this label, a clean-up removes a helper before the disk store.
  const marked = { ...options, labels: { ...options.labels, [labels.machine]: machine } };
  const settings = {
    Binds: [`${disk.volume}:/disk:nocopy`],
    Tmpfs: { '/tools': 'dev' },
    CapAdd: ['SYS_ADMIN'],
    SecurityOpt: ['apparmor=unconfined', 'seccomp=unconfined'],
    DeviceCgroupRules: [...access.deviceRules],
  };
  const run = async (order: 'find' | 'erase', data: object): Promise<string> => {
    await disk.mount();
    await using helper = await startDiskHelper(marked, settings);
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
    inFolders: (places) => ({
      ...dataOf(() => {
        const folders = [...new Set(places.map(({ path }) => path))];
        if (folders.length > 0) return { folders, mounts };
        throw new UsageError(`${machine}: expected a data folder to erase, found none`, {
          hint: 'Name it in `data`, or wipe one whole disk with `device`.',
        });
      }),
      volumes: [],
      files: dataFiles({
        ...marked,
        places,
        root: '/disk/root',
        settings,
        prepare: async (helper) => {
          await access.install(helper);
          return [PROGRAM, 'files', JSON.stringify(mounts)];
        },
      }),
      moveTo: () => Promise.reject(new RangeError('further disks cannot be moved')),
    }),
  };
}

/** What a container of images/machine needs to run programs/further-disks. */
interface DiskAccess {
  readonly deviceRules: readonly string[];
  install(container: Docker.Container): Promise<void>;
}

export const PROGRAM = 'further-disks';

/** The kernel numbers a partition when it is made. A machine gets the files of only its own, and can make none. */
const PARTITIONS = 'b 259:* rwm';

const accessTo = (disks: readonly AttachedDisk[]): DiskAccess => ({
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

interface AttachedDisk extends NamedDisk {
  readonly stored: StoredDisk;
}

/**
 * Each drive has this much more space than its machine sees. Test writes go there, because any other sector may hold
 * data.
 */
const SPARE_MIB = 1_024;

interface DriveOptions {
  readonly inStore: (command: readonly string[]) => Promise<ExecResult>;
  /** Runs programs/further-disks. Resolves to undefined if the machine has no power. */
  readonly ask: (...words: readonly string[]) => Promise<string | undefined>;
}

/** The faults of one further disk. */
function driveOf(
  { name, device, mib, stored }: AttachedDisk,
  { inStore, ask }: DriveOptions,
): Omit<FurtherDisk, 'data'> {
  const probes = diskProbes(inStore, {
    read: `if=${stored.device} count=1`,
    write: `of=${stored.drive} seek=${mib}M oflag=seek_bytes conv=notrunc,nocreat`,
  });
  const fileSystems = async () => (await ask('writable', name))?.match(/\S+/g) ?? [];
  let filled: readonly string[] = [];
  return {
    ...probes,
    device,
    hasFileSystem: async () => (await fileSystems()).length > 0,
    isBlank: async () =>
      (await inStore(['cmp', '--bytes=1M', stored.image, '/dev/zero'])).exitCode === 0,
    turn: (dials) => stored.dial(dialText(dials)),
    // With the next write to its journal, an ext4 becomes read-only, and an XFS shuts down.
    failFileSystem: () => stored.dial(dialText({ ...workingDisk, error: 'write' })),
    fill: async () => {
      filled = await fileSystems();
      await ask('fill', ...filled);
    },
    drain: async () => {
      if (filled.length > 0 && (await ask('drain', ...filled)) !== undefined) filled = [];
    },
    tryWrite: async ({ kib = 4 } = {}) => {
      const onDrive = await probes.tryWrite({ kib });
      const outcome = (await ask('try-write', name, String(kib))) ?? 'no power';
      return outcome === 'ok' ? onDrive : { ...onDrive, outcome };
    },
  };
}
