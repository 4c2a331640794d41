import { basename } from 'node:path';
import type Docker from 'dockerode';
import { z } from 'zod';
import { monotonicClock } from '../../../core/async/clock.ts';
import { HarnessError, messageOf, UsageError } from '../../../core/errors/errors.ts';
import type { CacheLoss, CacheLossPolicy } from '../../../model/cluster/disk.ts';
import type { Topology } from '../../../model/scenario/topology.ts';
import { withoutNetwork } from '../api/container-options.ts';
import type { Environment } from '../api/endpoint.ts';
import { readIfThere } from '../host/read-if-there.ts';
import { type Agent, startAgent } from '../machines/agent.ts';
import { HARDWARE_SHARES } from '../machines/cpu-shares.ts';
import { diskSizesOf, RESERVE_MIB, USUAL_SIZES } from './sizes.ts';
import type { FileWatch } from './watch-files.ts';

export interface DiskStoreOptions extends Pick<DiskStore, 'fileWatch'> {
  readonly docker: Docker;
  readonly run: string;
  /** The image built from images/machine. */
  readonly image: string;
  readonly labels: Readonly<Record<string, string>>;
  /** Where the disk images are stored: in memory, or in a Docker volume. */
  readonly medium: DiskStoreMedium;
  /** Whether the disks support fault injection and have a drive cache. */
  readonly disks: 'plain' | 'faulty';
  /** It determines the sizes of the disks. */
  readonly topology?: Topology;
  /** Called if thin disks hold more than the store has room for. */
  readonly onFull?: (error: HarnessError) => void;
}

export type DiskStoreMedium = 'memory' | 'disk';

/** Reads BLACKSTART_DISK_STORE. The default is memory. */
export function diskStoreMedium(env: Environment): DiskStoreMedium {
  const wanted = env['BLACKSTART_DISK_STORE'] || 'memory';
  if (wanted === 'memory' || wanted === 'disk') return wanted;
  throw new UsageError(`BLACKSTART_DISK_STORE: expected memory or disk, found '${wanted}'`, {
    hint: 'It sets where the disks of the machines are stored: `memory` is faster, `disk` uses no memory.',
  });
}

/** A machine's disk in the disk store. */
export interface StoredDisk {
  /** Its path on the Docker host, for example /dev/loop123456. */
  readonly device: string;
  /**
   * Paths in the disk store's container. `image` has the contents. `drive` shows them through the disk's faults and
   * cache.
   */
  readonly image: string;
  readonly drive: string;
  /**
   * Records what a power cut would leave now, for the next `swap`. Also clears its fault settings.
   */
  snapshot(cache?: CacheLossPolicy): Promise<CacheLoss | undefined>;
  /** Flushes its drive cache. */
  flush(): Promise<void>;
  /** Repairs its file system as a boot would. It must not be in use. */
  check(): Promise<void>;
  /** Replaces the disk with its last snapshot, if there is one. It must not be in use. */
  swap(): Promise<void>;
  /** Writes fault settings in the syntax of dial-disk.c. */
  dial(text: string): Promise<void>;
  /** Fails its writes until the next `swap`, and makes its ext4 read-only. It must be a faulty disk. */
  failFileSystem(): Promise<void>;
}

/** The disk store, which holds the disks of all machines of a run. See images/machine/rack. */
export interface DiskStore extends Disposable {
  readonly container: Docker.Container;
  readonly medium: DiskStoreMedium;
  /** Whether its disks are larger than it is. They must then give back the space of deleted files. */
  readonly isThin: boolean;
  /** The clock times at which a `sync` outside the machines has flushed all disks. */
  readonly hostSyncs: readonly number[];
  /** Set if the run watches the files on its disks. */
  readonly fileWatch?: FileWatch | undefined;
  /** The image of a machine's disk, in that container. Its snapshot has the suffix `.cut`. */
  fileOf(machine: string): string;
  /** Makes room for larger disks than the usual ones. */
  grow(byMiB: number): Promise<void>;
  /** The disk is empty, unless its image is there already. With `rawMiB`, it has no file system. */
  attach(machine: string, options?: { readonly rawMiB: number }): Promise<StoredDisk>;
}

/**
 * The privileges that the disk store and the probe need. A privileged container would have more,
 * and cannot be started if the Docker daemon itself lacks a capability.
 */
const PRIVILEGES = {
  CapAdd: ['SYS_ADMIN', 'NET_ADMIN', 'NET_RAW', 'IPC_LOCK'],
  SecurityOpt: ['apparmor=unconfined', 'seccomp=unconfined'],
  DeviceCgroupRules: ['b 7:* rmw', 'c 10:* rmw'],
  Tmpfs: { '/rack-memory': `size=${USUAL_SIZES.storeMiB}m` },
} satisfies Docker.HostConfig;

/** Lets the server of a faulty disk avoid a deadlock when memory is short. Docker in a container may lack it. */
const OPTIONAL = 'SYS_RESOURCE';
const lacksOptional = new WeakSet<Docker>();

/** `SYS_RESOURCE`, unless the start of a disk store has shown that this Docker cannot give it. */
export const optionalCapabilities = (docker: Docker): readonly string[] =>
  lacksOptional.has(docker) ? [] : [OPTIONAL];

/** Starts a container without a network that may make loop devices and mount them. */
export async function startWithDiskPrivileges(
  docker: Docker,
  { HostConfig: more, ...options }: Docker.ContainerCreateOptions,
): Promise<Docker.Container> {
  const capabilities = [...PRIVILEGES.CapAdd, ...optionalCapabilities(docker)];
  let container: Docker.Container | undefined;
  try {
    container = await docker.createContainer({
      ...options,
      ...withoutNetwork({ ...PRIVILEGES, ...more, CapAdd: capabilities }),
    });
    await container.start();
    return container;
  } catch (error) {
    await container?.remove({ force: true });
    // Docker 20.10 fails to start the container. Docker 26 refuses to create it.
    if (
      !capabilities.includes(OPTIONAL) ||
      !/apply (bounding set|caps)|capset|invalid CapAdd/.test(messageOf(error))
    )
      throw error;
    lacksOptional.add(docker);
    return startWithDiskPrivileges(docker, { ...options, HostConfig: more });
  }
}

/**
 * Clears all disk faults when the harness ends. A container that waits for a stalled disk cannot be
 * removed.
 */
const CLEAR_DISK_FAULTS = 'for dials in /dials/*/dials; do echo clear > $dials; done';

/** Starts the disk store. Its container and loop devices are removed with the rest of the run. */
export async function startDiskStore(options: DiskStoreOptions): Promise<DiskStore> {
  const { docker, run, image, labels, medium, disks, topology, onFull } = options;
  const container = await startWithDiskPrivileges(docker, {
    name: `blackstart-${run}-rack`,
    Image: image,
    Labels: { ...labels },
    HostConfig: {
      CpuShares: HARDWARE_SHARES,
      ...(medium === 'disk' ? { Binds: [`${await diskVolume(options)}:/rack-disk`] } : {}),
    },
  });
  const agent = await startAgent(docker, container, { finally: CLEAR_DISK_FAULTS });
  await runInDiskStore(agent, ['mount', '-t', 'devtmpfs', 'devtmpfs', '/dev']);
  const folder = medium === 'memory' ? '/rack-memory' : '/rack-disk';
  const { storeMiB, diskMiB, thinRoomMiB } =
    topology === undefined ? USUAL_SIZES : diskSizesOf(topology, await memoryMiBOf(docker));
  const own = await runInDiskStore(agent, [
    'rack',
    'open',
    run,
    folder,
    `${storeMiB}`,
    `${diskMiB}`,
  ]);
  const kind = disks === 'faulty' ? ['faulty'] : [];
  const fileOf = (machine: string): string => `/rack/blackstart-${run}~${machine}`;
  const syncs = watchHostSyncs(await mountIdleDisk(agent, run));
  const thin =
    thinRoomMiB === undefined ? undefined : watchThinDisks(agent, { roomMiB: thinRoomMiB, onFull });
  return {
    container,
    medium,
    isThin: thin !== undefined,
    hostSyncs: syncs.times,
    fileWatch: options.fileWatch,
    fileOf,
    grow: async (byMiB) => {
      await runInDiskStore(agent, ['rack', 'grow', own, String(byMiB)]);
    },
    attach: async (machine, size) => {
      const file = fileOf(machine);
      if (size) await runInDiskStore(agent, ['truncate', `--size=${size.rawMiB}M`, file]);
      const number = await runInDiskStore(agent, ['rack', 'attach', run, machine, ...kind]);
      const dials = `/dials/${machine}/dials`;
      return {
        device: `/dev/loop${number}`,
        image: file,
        drive: disks === 'faulty' ? file.replace('/rack', `/dials/${machine}`) : file,
        snapshot: async (cache) => {
          const loss = cache && (await cutCache(agent, dials, cache));
          if (cache === undefined) await agent.clone(file, `${file}.cut`);
          // A process that waits for its disk cannot be killed.
          if (disks === 'faulty') await agent.write(dials, 'clear');
          return loss;
        },
        flush: async () => {
          if (disks === 'faulty') await agent.write(dials, 'flush');
        },
        check: async () => {
          await runInDiskStore(agent, ['rack', 'check', number]);
        },
        swap: async () => {
          await runInDiskStore(agent, ['rack', 'swap', run, machine, number, ...kind]);
        },
        dial: (text) => agent.write(dials, text),
        failFileSystem: async () => {
          // An fsync that is under way takes its aborted transaction for committed (see
          // jbd2_complete_transaction). Only the failed flush of the drive then makes it fail.
          await agent.write(dials, 'error=write');
          await runInDiskStore(agent, ['rack', 'error', number]);
        },
      };
    },
    [Symbol.dispose]: () => {
      thin?.[Symbol.dispose]();
      syncs[Symbol.dispose]();
      agent[Symbol.dispose]();
    },
  };
}

async function memoryMiBOf(docker: Docker): Promise<number> {
  const { MemTotal: bytes }: { readonly MemTotal: number } = await docker.info();
  return Math.ceil(bytes / 2 ** 20);
}

/** Mounts a disk that nothing uses, for `watchHostSyncs`, and returns its device. Its name is invalid for a machine. */
async function mountIdleDisk(agent: Agent, run: string): Promise<string> {
  const device = `/dev/loop${await runInDiskStore(agent, ['rack', 'attach', run, '+idle'])}`;
  await runInDiskStore(agent, ['mount', '-t', 'ext4', device, '/srv']);
  // The first mount may leave a transaction, whose commit would look like a sync of the host.
  await runInDiskStore(agent, ['sync', '--file-system', '/srv']);
  return device;
}

const lossSchema = z.object({ heldSectors: z.int(), lostSectors: z.int() });

async function cutCache(agent: Agent, dials: string, fate: CacheLossPolicy): Promise<CacheLoss> {
  await agent.write(dials, `cut ${fate.keptPercent} ${fate.seed}`);
  return lossSchema.parse(JSON.parse(await runInDiskStore(agent, ['cat', dials])));
}

async function diskVolume({ docker, run, labels }: DiskStoreOptions): Promise<string> {
  const Name = `blackstart-${run}-rack`;
  await docker.createVolume({ Name, Labels: { ...labels } });
  return Name;
}

/** Runs a command in the disk store and returns its last line of output. */
async function runInDiskStore(agent: Agent, words: readonly string[]): Promise<string> {
  const { exitCode, output } = await agent.exec(words);
  if (exitCode === 0) return output.trim().split('\n').at(-1) ?? '';
  throw new HarnessError('DISK', `${words.join(' ')}: ${output.trim() || `code ${exitCode}`}`, {
    hint: 'Run `blackstart doctor`: it checks the requirements for disks.',
    facts: { words, exitCode },
  });
}

interface ThinDisksOptions {
  /** The data that the disks may hold together. */
  readonly roomMiB: number;
  readonly onFull: ((error: HarnessError) => void) | undefined;
}

const POLL_EVERY_MS = 2_000;

/**
 * Reports once that the disk store of this agent is nearly full. The machines would get I/O errors
 * while their disks show free space, which says nothing about their services.
 */
function watchThinDisks(agent: Agent, { roomMiB, onFull }: ThinDisksOptions): Disposable {
  const poll = async (): Promise<void> => {
    const { output } = await agent.exec(['df', '--output=avail', '-BM', '/rack']);
    if (!(Number(/(\d+)M/.exec(output)?.[1]) < RESERVE_MIB)) return;
    clearInterval(timer);
    onFull?.(
      new HarnessError(
        'DISK',
        `the machines have written more than the ${roomMiB} MiB that their disks may hold together`,
        {
          hint: 'Set `diskSize` to what a machine needs. The disks are in the memory of the host, unless BLACKSTART_DISK_STORE is `disk`.',
          facts: { roomMiB },
        },
      ),
    );
  };
  // If the store is gone, the next use of a disk reports that.
  const timer = setInterval(() => void poll().catch(() => undefined), POLL_EVERY_MS).unref();
  return { [Symbol.dispose]: () => clearInterval(timer) };
}

const FLUSH_POLL_MS = 100;

/** The flush count: field 16 of block/stat in the kernel's documentation, since Linux 5.5. */
export const flushesOf = (device: string): string =>
  readIfThere(`/sys/block/${basename(device)}/stat`)
    ?.trim()
    .split(/\s+/)[15] ?? '';

interface HostSyncs extends Disposable {
  /** Clock times. */
  readonly times: readonly number[];
}

/**
 * Notices each sync(2) outside the machines, which flushes all their disks. `device` has a mounted
 * ext4 that no program uses, so nothing else flushes it: see ext4_sync_fs in fs/ext4/super.c.
 */
function watchHostSyncs(device: string): HostSyncs {
  const times: number[] = [];
  let last = flushesOf(device);
  const timer = setInterval(() => {
    const count = flushesOf(device);
    if (count !== last) times.push(monotonicClock.now());
    last = count;
  }, FLUSH_POLL_MS).unref();
  return { times, [Symbol.dispose]: () => clearInterval(timer) };
}
