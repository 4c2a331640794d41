import type { TickSource } from '../../history/instant.ts';

/** The delay, throughput limit and errors that are injected into a disk. */
export interface DiskBehaviour {
  /** Every read, write and flush takes at least this much longer. */
  readonly delayMs: number;
  /** Undefined is unlimited. */
  readonly kibPerSecond: number | undefined;
  /** Which requests fail with EIO. */
  readonly error: 'none' | 'read' | 'write' | 'all';
}

export const workingDisk: DiskBehaviour = { delayMs: 0, kibPerSecond: undefined, error: 'none' };

/** What happens to unflushed writes in a drive's cache when the power is cut. */
export interface CacheLossPolicy {
  /**
   * The probability that a cached sector write reaches the disk: 0 loses all of them, 100 loses
   * none.
   */
  readonly keptPercent: number;
  readonly seed: number;
}

/** How much of a drive's cache a power cut lost, in sectors of 4 KiB. */
export interface CacheLoss {
  readonly heldSectors: number;
  readonly lostSectors: number;
  /** The same for the machine's further disks, by device. */
  readonly further?: ReadonlyMap<string, CacheLoss | undefined>;
}

export const nothingCached: CacheLoss = { heldSectors: 0, lostSectors: 0 };

/** The outcome of a disk probe that timed out. */
export const NO_ANSWER = 'no answer';

/** The result of a test read or write on a file system. */
export interface DiskProbeResult {
  /** `ok`, or the name of the error: ENOSPC, EROFS, EIO ... */
  readonly outcome: string;
  readonly tookMs: number;
}

/** A regular file in a data folder. If several services see it, it is listed for each. */
export interface DataFile {
  /** Unique on its machine. */
  readonly id: string;
  readonly service: string;
  /** As that service sees it. */
  readonly path: string;
  readonly bytes: number;
  /** In ms of wall time. */
  readonly modifiedAt: number;
  /** Whether it was written during the run. */
  readonly isWritten: boolean;
}

export interface FileContents {
  readonly bytes: number;
  /** Its length without the zeroes at its end. */
  readonly usedBytes: number;
  readonly sha256: string;
  /** The bytes at the requested offsets. */
  readonly values: readonly number[];
}

/** Flips bits, cuts a file off after so many bytes, or replaces it with its kept copy. */
export type FileChange =
  | { readonly flips: readonly { readonly offset: number; readonly bit: number }[] }
  | { readonly bytes: number }
  | { readonly older: true };

/** The single files of a machine's data. Only `change` needs its services to be stopped. */
export interface DataFiles {
  /** In an order that depends only on their names. Symbolic links are left out. */
  list(): Promise<readonly DataFile[]>;
  /** Copies these files to a place outside the machine, and discards the earlier copies. */
  keep(ids: readonly string[]): Promise<void>;
  /** Reads a file, or its kept copy. Resolves to undefined if there is none. */
  read(
    id: string,
    how?: { readonly offsets?: readonly number[]; readonly kept?: true },
  ): Promise<FileContents | undefined>;
  change(id: string, change: FileChange): Promise<void>;
}

/** The data that a machine's services keep on its disk. They must not run while it is changed. */
export interface MachineData {
  /** The volumes with the data, in the order of the services. */
  readonly volumes: readonly string[];
  readonly files: DataFiles;
  /** Whether any file that the services have written during the run is there. */
  exists(): Promise<boolean>;
  erase(): Promise<void>;
  /** Replaces the data of a machine with the same services, and erases it here. */
  moveTo(target: MachineData): Promise<void>;
}

/** What `device` of a fault calls the disk with the operating system. */
export const ROOT_DISK = 'root';

/** A disk besides the one with the operating system. */
export interface FurtherDisk extends Drive {
  /** Its path in the machine. */
  readonly device: string;
  /** All that it has, with its partitions and file systems. */
  readonly data: Pick<MachineData, 'exists' | 'erase'>;
  /** Whether its first MiB has only zeroes. */
  isBlank(): Promise<boolean>;
  /** Whether one is mounted for writing. */
  hasFileSystem(): Promise<boolean>;
}

/** The disk of one machine. `data` and `sync` also cover its further disks. */
export interface MachineDisk extends Drive {
  readonly further?: readonly FurtherDisk[];
  readonly data: MachineData;
  /** Makes all writes so far durable. */
  sync(): Promise<void>;
  /**
   * Ticks for each flush that the drive completes. Absent if the machine has no drive of its own.
   */
  readonly flushes?: TickSource;
}

/** The faults of one disk, and the tests that prove them. */
export interface Drive {
  /** Changes how the disk behaves. Available only if the run requested `faulty-disks`. */
  turn(dials: DiskBehaviour): Promise<void>;
  /** Uses up all free space. */
  fill(): Promise<void>;
  /** Frees the space that `fill` used. Does nothing if the disk was not filled. */
  drain(): Promise<void>;
  /** Triggers a file system error that makes it read-only, as with errors=remount-ro. */
  failFileSystem(): Promise<void>;
  /** Writes a file of `kib` KiB, flushes it through all caches, and removes it. */
  tryWrite(options?: { readonly kib?: number }): Promise<DiskProbeResult>;
  /**
   * Like `tryWrite`, with several sequential writes and no flush, so it does not wait for this
   * host's disk.
   */
  tryWrites(options: { readonly kib: number; readonly writes: number }): Promise<DiskProbeResult>;
  /** Reads a small file from the disk, bypassing all caches. Waits at most `withinMs`. */
  tryRead(options?: { readonly withinMs: number }): Promise<DiskProbeResult>;
}
