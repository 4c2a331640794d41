// Machines without their own disk store their data on the host's disk. If that stalls, they all
// wait together, which resembles an outage. The kernel reports only averages, so we time our own
// flushes.
import { constants, open } from 'node:fs/promises';
import { type Clock, monotonicClock } from '../../../core/async/clock.ts';

export interface DiskWatch extends AsyncDisposable {
  /**
   * The longest wait since the last call, including one in progress; null once a flush has failed.
   */
  takeWaitMs(): number | null;
}

/**
 * World-writable and, unlike /tmp, on a disk. On most hosts that is the disk with Docker's data.
 */
const FOLDER = '/var/tmp';
/** An unnamed file, which disappears however this process ends. See open(2). */
const O_TMPFILE = 0o20000000 | constants.O_DIRECTORY;
const EVERY_MS = 200;

/** Starts timing flushes to the host's disk; undefined if the file cannot be created. */
export async function watchHostDisk(): Promise<DiskWatch | undefined> {
  const flags = O_TMPFILE | constants.O_WRONLY | constants.O_DSYNC;
  const file = await open(FOLDER, flags, 0o600).catch(() => undefined);
  if (file === undefined) return undefined;
  // The file grows like a database log, so each flush also waits for the file system's journal.
  return watchFlushes({ flush: () => file.write('.'), close: () => file.close() }, monotonicClock);
}

interface Flushed {
  flush(): Promise<unknown>;
  close(): Promise<void>;
}

/** Times one flush after another. */
export function watchFlushes(file: Flushed, clock: Clock): DiskWatch {
  const stopping = new AbortController();
  let longestMs = 0;
  let begunAt: number | undefined;
  let ended = false;
  const waitMs = () => Math.max(longestMs, begunAt === undefined ? 0 : clock.now() - begunAt);
  const watch = async (): Promise<never> => {
    for (;;) {
      begunAt = clock.now();
      await file.flush();
      longestMs = waitMs();
      begunAt = undefined;
      await clock.sleep(EVERY_MS, stopping.signal);
    }
  };
  const watching = watch().catch(() => {
    ended = true;
  });
  return {
    takeWaitMs: () => {
      const ms = Math.round(waitMs());
      longestMs = 0;
      return ended ? null : ms;
    },
    [Symbol.asyncDispose]: async () => {
      stopping.abort();
      await watching;
      await file.close();
    },
  };
}
