import type Docker from 'dockerode';
import { monotonicClock } from '../../../core/async/clock.ts';
import { withTimeout } from '../../../core/async/within.ts';
import { HarnessError } from '../../../core/errors/errors.ts';
import {
  type CacheLoss,
  type CacheLossPolicy,
  type DiskBehaviour,
  type DiskProbeResult,
  type MachineDisk,
  NO_ANSWER,
} from '../../../model/cluster/disk.ts';
import { watchCounter } from '../../../model/cluster/watch-counter.ts';
import { withoutNetwork } from '../api/container-options.ts';
import { exec } from '../api/exec.ts';
import { syncSocketOf } from '../api/own-sync.ts';
import { unlessAlready } from '../api/refusals.ts';
import { TOOLS } from '../api/tools.ts';
import { aheadOfServices } from '../machines/cpu-shares.ts';
import type { DiskStore } from './store.ts';
import { flushesOf } from './store.ts';
import { WATCH_CAPABILITIES } from './watch-files.ts';
import { type Handover, handOverLayer, moveLayers } from './writable-layers.ts';

export interface DockerDiskOptions {
  readonly docker: Docker;
  readonly diskStore: DiskStore;
  readonly machine: string;
  /** The image built from images/machine. */
  readonly image: string;
  /** The name prefix of this machine's containers and volumes, which includes the run. */
  readonly name: string;
  readonly labels: Readonly<Record<string, string>>;
  /** How many folders the services of the machine keep on it. */
  readonly folders: number;
  /** Whether the file system sends flushes to the drive (write barriers). */
  readonly barriers: 'on' | 'off';
  /** The volume of `toolsVolume`, if the machine's services use `ownSync`. */
  readonly tools?: string;
}

/** A disk that the machine's services can be given, and that can lose power. */
export interface PoweredDisk extends Omit<MachineDisk, 'data'> {
  /** The name of the volume with the whole disk. */
  readonly volume: string;
  /** When the run created it, in ms of wall time. */
  readonly madeAt: number;
  /** The names of the volumes, one per folder. */
  readonly volumes: readonly string[];
  /** Adds a folder to the mounted disk, and resolves to its volume. Calls must not overlap. */
  addVolume(): Promise<string>;
  /**
   * Records the disk as a power cut would leave it: with the data synced so far. The file system is
   * not frozen or unmounted, because that would flush it.
   */
  snapshot(cache?: CacheLossPolicy): Promise<CacheLoss | undefined>;
  /**
   * Takes the file system offline. Later writes do not reach the snapshot that will replace the
   * disk.
   */
  cut(): Promise<void>;
  /** Mounts the disk. If a snapshot was taken, it replaces the disk first. */
  mount(): Promise<void>;
  /**
   * Whether services have written to any of these volumes. Also true if that cannot be determined.
   */
  wasWritten(volumes: readonly string[]): Promise<boolean>;
  /** Deletes all files in these volumes. Their folders keep their owners. */
  erase(volumes: readonly string[]): Promise<void>;
  /**
   * Moves the writable layers of new containers here, so that it has all that they write. Resolves to
   * false if this Docker daemon does not allow that.
   */
  takeLayers(containers: readonly Docker.Container[]): Promise<boolean>;
  /** Passes the writable layer of a stopped container to a new one. Resolves to false in the same case. */
  handOverLayer(from: Docker.Container, to: Docker.Container, how: Handover): Promise<boolean>;
}

const GONE_WITHIN_MS = 30_000;
/** The prefix of the folders that images/machine/rack creates on every new disk. */
const FOLDERS = 'folder-';
const FOLDERS_OF_NEW_DISK = 16;

/**
 * A machine's disk: ext4 on a loop device of the disk store. Docker keeps it mounted while a helper
 * container runs, and services get its folders as volumes. Because Docker mounts it, the daemon may
 * be on another host, and nothing stays mounted if the daemon dies.
 */
export async function dockerDisk(options: DockerDiskOptions): Promise<PoweredDisk> {
  const { docker, diskStore, machine, image, name, labels, folders, barriers } = options;
  const disk = await diskStore.attach(machine);
  const madeAt = monotonicClock.wallTime();
  const volume = `${name}-disk`;
  await docker.createVolume({
    Name: volume,
    Driver: 'local',
    DriverOpts: {
      type: 'ext4',
      device: disk.device,
      o: `errors=remount-ro${barriers === 'off' ? ',nobarrier' : ''}${diskStore.isThin ? ',discard' : ''}`,
    },
    Labels: { ...labels },
  });
  const places = Array.from({ length: folders }, (_, index) => `${FOLDERS}${index + 1}`);
  const mounter = await createMounter(options, volume);
  const mount = async () => {
    await mounter.start().then(() => diskStore.fileWatch?.start(machine, mounter), unlessAlready);
  };
  await mount();
  const inMounter = (command: readonly string[]) => exec(docker, mounter, command);
  if (folders > FOLDERS_OF_NEW_DISK)
    await inMounter(['mkdir', '-p', ...places.map((place) => `/disk/${place}`)]);
  const volumes = [...(await folderVolumes(options, volume, places))];
  const pathsOf = (asked: readonly string[]): readonly string[] =>
    asked.map((one) => `/disk/${places[volumes.indexOf(one)]}`);
  return {
    volume,
    madeAt,
    volumes,
    addVolume: async () => {
      const place = `${FOLDERS}${places.length + 1}`;
      await inMounter(['mkdir', '-p', `/disk/${place}`]);
      const [added = ''] = await folderVolumes(options, volume, [place]);
      places.push(place);
      volumes.push(added);
      return added;
    },
    ...diskProbes(inMounter, ON_FILE_SYSTEM),
    flushes: watchCounter(async () => flushesOf(disk.device)),
    turn: (dials) => disk.dial(dialText(dials)),
    failFileSystem: () => disk.failFileSystem(),
    fill: () => fill(inMounter),
    drain: async () => {
      await inMounter(['rm', '-f', FILLING]);
    },
    snapshot: (cache) => disk.snapshot(cache),
    cut: () => end(mounter),
    mount: async () => {
      const { State: state } = await mounter.inspect();
      if (state.Running) return;
      await disk.swap();
      // Without barriers, the journal may not repair the file system, and the host's kernel must never mount a damaged
      // one.
      if (barriers === 'off') await disk.check();
      await mount();
    },
    wasWritten: async (asked) => {
      const paths = pathsOf(asked);
      // Files that came from the image keep their older modification time.
      const newer = ['-type', 'f', '-newermt', `@${madeAt / 1_000}`, '-print', '-quit'];
      const { exitCode, output } = await inMounter(['find', ...paths, ...newer]);
      return exitCode !== 0 || output !== '';
    },
    erase: async (asked) => {
      const { exitCode, output } = await inMounter([
        'find',
        ...pathsOf(asked),
        '-mindepth',
        '1',
        '-delete',
      ]);
      if (exitCode === 0) return;
      throw new HarnessError(
        'DISK',
        `the disk of ${machine} could not be erased: ${output.trim()}`,
        {
          hint: 'Another disk fault may be active on this machine.',
        },
      );
    },
    takeLayers: async (containers) => {
      const { output: mounts } = await inMounter(['cat', '/proc/mounts']);
      const isMoved = await moveLayers(containers, { docker, image, labels, volume, mounts });
      await disk.flush();
      return isMoved;
    },
    handOverLayer: async (from, to, how) => {
      const { output: mounts } = await inMounter(['cat', '/proc/mounts']);
      return handOverLayer([from, to], how, { docker, image, labels, volume, mounts });
    },
    sync: async () => {
      // Without --file-system this would also flush the data that machines of other runs are about
      // to lose.
      await inMounter(['sync', '--file-system', '/disk']);
      await disk.flush();
    },
  };
}

async function createMounter(
  { docker, diskStore, machine, image, name, labels, tools }: DockerDiskOptions,
  volume: string,
): Promise<Docker.Container> {
  return docker.createContainer({
    name: `${name}-keeper`,
    Image: image,
    Labels: { ...labels },
    ...(tools !== undefined && { Cmd: ['own-sync', '--serve', syncSocketOf(machine), '/disk'] }),
    ...withoutNetwork({
      Binds: [
        `${volume}:/disk:nocopy`,
        ...(tools === undefined ? [] : [`${tools}:${TOOLS}:nocopy`]),
      ],
      ...(diskStore.fileWatch && { CapAdd: WATCH_CAPABILITIES }),
      // The test reads and writes run here. Their wait for a CPU would count as a wait for the disk.
      ...(await aheadOfServices(docker)),
    }),
  });
}

/**
 * Creates a volume for each folder of the disk. The first service to use one fills it from its
 * image.
 */
async function folderVolumes(
  { docker, name, labels }: DockerDiskOptions,
  volume: string,
  places: readonly string[],
): Promise<readonly string[]> {
  const { Mountpoint: mountpoint } = await docker.getVolume(volume).inspect();
  return Promise.all(
    places.map(async (place) => {
      const Name = `${name}-${place}`;
      const device = `${mountpoint}/${place}`;
      await docker.createVolume({
        Name,
        Driver: 'local',
        DriverOpts: { type: 'none', o: 'bind', device },
        Labels: { ...labels },
      });
      return Name;
    }),
  );
}

async function end(mounter: Docker.Container): Promise<void> {
  const { State: state } = await mounter.inspect();
  if (!state.Running) return;
  await mounter.kill({ signal: 'SIGKILL' });
  await withTimeout(
    monotonicClock,
    mounter.wait(),
    GONE_WITHIN_MS,
    'a machine’s disk to be unmounted',
  );
}

/** Formats the settings as dial-disk.c reads them. */
export function dialText({ delayMs, kibPerSecond, error }: DiskBehaviour): string {
  const words = [
    `delay-us=${Math.round(delayMs * 1_000)}`,
    ...(kibPerSecond === undefined ? [] : [`rate-kib=${kibPerSecond}`]),
    `error=${error}`,
  ];
  return words.join(' ');
}

type InMounter = (
  command: readonly string[],
) => Promise<{ readonly exitCode: number; readonly output: string }>;

const FILLING = '/disk/.blackstart-filling';
const TRIAL = '/disk/.blackstart-trial';
const READ = '/disk/.blackstart-read';

/** Allocates all free space, and writes until ENOSPC shows that no block is left. */
async function fill(inMounter: InMounter): Promise<void> {
  const script = [
    `free=$(df --output=avail -B1 /disk | tail -n 1)`,
    `fallocate -l $((free - 1048576)) ${FILLING}`,
    `dd if=/dev/zero of=${FILLING} oflag=append conv=notrunc bs=4096 2>/dev/null`,
    'true',
  ].join('; ');
  const { exitCode, output } = await inMounter(['sh', '-c', script]);
  if (exitCode === 0) return;
  throw new HarnessError('DISK', `the disk could not be filled: ${output.trim()}`, {
    hint: 'Run `blackstart doctor`.',
  });
}

const reasons: Readonly<Record<string, string>> = {
  'No space left on device': 'ENOSPC',
  'Read-only file system': 'EROFS',
  'Input/output error': 'EIO',
  'Structure needs cleaning': 'EUCLEAN',
  [NO_ANSWER]: NO_ANSWER,
};

/** Converts dd's result to an errno(3) name. An unknown error is returned in dd's own words. */
function outcomeOf(exitCode: number, output: string): string {
  if (exitCode === 0) return 'ok';
  const reason = Object.keys(reasons).find((words) => output.includes(words));
  return reason === undefined
    ? output.trim().split('\n').at(-1) || `code ${exitCode}`
    : (reasons[reason] ?? '');
}

/** Operands of dd, and a command that removes what was written. */
interface ProbePlaces {
  readonly read: string;
  readonly write: string;
  readonly remove?: readonly string[];
}

const ON_FILE_SYSTEM: ProbePlaces = {
  read: `if=${READ}`,
  write: `of=${TRIAL}`,
  remove: ['rm', '-f', TRIAL],
};

/**
 * Test reads and writes. They run in the helper container, so the services' images need no tools.
 */
export function diskProbes(
  inMounter: InMounter,
  places: ProbePlaces,
): Pick<MachineDisk, 'tryWrite' | 'tryWrites' | 'tryRead'> {
  const timed = async (command: string): Promise<DiskProbeResult> => {
    const script = `from=$EPOCHREALTIME; said=$(${command} 2>&1); code=$?; to=$EPOCHREALTIME
      echo "$said"; echo "$code $(( \${to/./} - \${from/./} ))"`;
    const { output } = await inMounter(['bash', '-c', script]);
    const [, code, took] = output.trim().match(/(\d+) (\d+)$/) ?? [];
    if (code === undefined || took === undefined) {
      throw new Error(`a test read or write of the disk reported no result: ${output.trim()}`);
    }
    return { outcome: outcomeOf(Number(code), output), tookMs: Number(took) / 1_000 };
  };
  const write = async (how: string): Promise<DiskProbeResult> => {
    const made = await timed(`dd if=/dev/zero ${places.write} ${how}`);
    if (places.remove) await inMounter(places.remove);
    return made;
  };
  return {
    tryWrite: ({ kib = 4 } = {}) => write(`bs=${kib}K count=1 conv=fsync iflag=fullblock`),
    tryWrites: ({ kib, writes }) =>
      write(`bs=${kib / writes}K count=${writes} oflag=direct iflag=fullblock`),
    tryRead: (options) => {
      const read = `dd ${places.read} of=/dev/null bs=4K iflag=direct`;
      return timed(options === undefined ? read : withReadTimeout(options.withinMs, read));
    },
  };
}

/**
 * Runs a command with a timeout. No signal can end a process that waits for a disk, so it is left
 * to exit when the disk responds. It runs in a new shell, because a forked one would keep the
 * output open and Docker would wait for it.
 */
const withReadTimeout = (ms: number, command: string): string =>
  `{ read -rt ${ms / 1_000} code words < <(exec sh -c 'words=$(${command} 2>&1); echo $? $words' 2> /dev/null) ||
     { code=1; words='${NO_ANSWER}'; }; echo "$words"; exit $code; }`;
