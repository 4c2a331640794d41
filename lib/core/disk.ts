import type { TickSource } from './rhythm.ts';

/** How a disk behaves, beside working. */
export interface DiskDials {
  /** Every read, write and flush takes at least this much longer. */
  readonly delayMs: number;
  /** Undefined is unlimited. */
  readonly kibPerSecond: number | undefined;
  /** Which requests fail with EIO. */
  readonly error: 'none' | 'read' | 'write' | 'all';
}

export const workingDisk: DiskDials = { delayMs: 0, kibPerSecond: undefined, error: 'none' };

/** What becomes of the writes that a drive has taken, and not been told to flush, when its power goes. */
export interface CacheFate {
  /** The chance of each write of a sector to be on the platter: 0 loses all, 100 none. */
  readonly keptPercent: number;
  readonly seed: number;
}

/** What a power cut took from the cache of a drive, in sectors of 4 KiB. */
export interface CacheLoss {
  readonly heldSectors: number;
  readonly lostSectors: number;
}

export const nothingCached: CacheLoss = { heldSectors: 0, lostSectors: 0 };

/** The outcome of a trial that was not waited for to its end. */
export const NO_ANSWER = 'no answer';

/** What trying to use a file system came to. */
export interface DiskTrial {
  /** `ok`, or the name of the error: ENOSPC, EROFS, EIO ... */
  readonly outcome: string;
  readonly tookMs: number;
}

/** The disk of one machine. */
export interface MachineDisk {
  /** A tick for each flush that its drive completes; absent where it has no drive of its own. */
  readonly flushes?: TickSource;
  /** Only where the run asked for `faulty-disks`. */
  turn(dials: DiskDials): Promise<void>;
  /** Takes all space that is free. */
  fill(): Promise<void>;
  /** Gives that space back; nothing happens where it was not taken. */
  drain(): Promise<void>;
  /** Its file system finds an error and goes read-only, as with errors=remount-ro. */
  failFileSystem(): Promise<void>;
  /** Writes a small file and flushes it, past every cache. Of `kib` KiB; then it is removed. */
  tryWrite(options?: { readonly kib?: number }): Promise<DiskTrial>;
  /** The same with so many writes one after another, and no flush: nothing waits for this host's disk. */
  tryWrites(options: { readonly kib: number; readonly writes: number }): Promise<DiskTrial>;
  /** Reads a small file from the disk, past every cache; it waits no longer than `withinMs`. */
  tryRead(options?: { readonly withinMs: number }): Promise<DiskTrial>;
}
