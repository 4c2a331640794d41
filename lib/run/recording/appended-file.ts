import {
  closeSync,
  fstatSync,
  fsync,
  ftruncateSync,
  openSync,
  readSync,
  write,
  writeSync,
} from 'node:fs';
import { promisify } from 'node:util';
import { monotonicClock } from '../../core/async/clock.ts';
import type { HarnessError } from '../../core/errors/errors.ts';
import { writeError, writing } from '../../core/errors/write-errors.ts';

const sync = promisify(fsync);
const writeTo = promisify(write);
const LINE_FEED = 0x0a;

/**
 * An append-only file of lines that is written in call order. Callers wait for the disk only if they ask for a sync.
 *
 * After a failed write, the file ends with a whole line, and all later lines are held in memory. Closing tries once
 * more to write them, because removing a cluster may have freed space. It never rejects.
 */
export interface AppendedFile extends AsyncDisposable {
  /** Never throws, because logs and operations are appended from callbacks. */
  append(lines: string): void;
  /** Appends, and resolves when these lines and all before them are on disk. Rejects after any failed write. */
  appendAndSync(lines: string): Promise<void>;
  /** What the closed file lacks at its end. */
  rest(): string;
}

export interface AppendedFileOptions {
  /** `ax`: the file must not exist yet. */
  readonly flags: 'a' | 'ax';
  readonly mode?: number;
  /** Gets the first failure of a write or a sync. */
  readonly onFailure?: (error: HarnessError) => void;
  /** How to choose another place for the file. */
  readonly remedy?: string;
}

/**
 * Opens a file synchronously, and writes to it in the background. On a busy disk a write or a sync
 * may take a second, and a synchronous call would block the whole process for that long.
 */
export function openAppendedFile(
  path: string,
  { flags, mode = 0o666, onFailure, remedy }: AppendedFileOptions,
): AppendedFile {
  const fd = writing(path, () => openSync(path, flags, mode), remedy);
  let pending: Buffer[] = [];
  let last: Promise<void> = Promise.resolve();
  let failure: HarnessError | undefined;
  const fail = (cause: unknown): void => {
    if (failure !== undefined) return;
    failure = writeError(path, cause, remedy);
    onFailure?.(failure);
  };
  const next = (step: () => Promise<void>): Promise<void> => {
    last = last.then(() => (failure === undefined ? step() : undefined)).catch(fail);
    return last;
  };
  const writePending = async (): Promise<void> => {
    const bytes = Buffer.concat(pending);
    pending = [];
    let done = 0;
    try {
      while (done < bytes.length) done += (await writeTo(fd, bytes, done)).bytesWritten;
    } catch (cause) {
      pending.unshift(bytes.subarray(removeTornLine(fd, bytes.subarray(0, done))));
      throw cause;
    }
  };
  const append = (lines: string): void => {
    pending.push(Buffer.from(lines));
    if (pending.length === 1) void next(writePending);
  };
  return {
    append,
    appendAndSync: async (lines) => {
      append(lines);
      await next(() => sync(fd));
      if (failure !== undefined) throw failure;
    },
    rest: () => Buffer.concat(pending).toString(),
    [Symbol.asyncDispose]: async () => {
      await last;
      await writePending().catch(fail);
      // NFS may report a full disk only now.
      await Promise.try(closeSync, fd).catch(fail);
    },
  };
}

/**
 * Appends lines in one write, so that the lines of two processes do not interleave. A line that a crash has truncated
 * is terminated first, so that it does not corrupt the new one.
 */
export function appendLines(path: string, lines: string): void {
  const fd = openSync(path, 'a+');
  using cleanUp = new DisposableStack();
  cleanUp.defer(() => closeSync(fd));
  const bytes = Buffer.from(endsMidLine(fd) ? `\n${lines}` : lines);
  let done = 0;
  try {
    while (done < bytes.length) done += writeSync(fd, bytes, done);
  } catch (cause) {
    removeTornLine(fd, bytes.subarray(0, done));
    throw cause;
  }
}

function endsMidLine(fd: number): boolean {
  const last = Buffer.alloc(1);
  const { size } = fstatSync(fd);
  return size > 0 && readSync(fd, last, 0, 1, size - 1) === 1 && last[0] !== LINE_FEED;
}

/** Cuts a file back to a whole line, after a write that has stored only `written`. Returns how many of those bytes stay. */
function removeTornLine(fd: number, written: Buffer): number {
  const whole = written.lastIndexOf(LINE_FEED) + 1;
  try {
    if (whole < written.length) ftruncateSync(fd, fstatSync(fd).size - (written.length - whole));
    return whole;
  } catch {
    // The file system has become read-only.
    return written.length;
  }
}

/** How long lines are buffered. A killed process loses at most this much of the file. */
const BUFFER_MS = 100;

/**
 * Buffers many lines into one write, because each write wakes a worker thread and then this thread
 * again.
 */
export function withBufferedWrites(file: AppendedFile): AppendedFile {
  let gathered = '';
  let cancel: (() => void) | undefined;
  const take = (): string => {
    const text = gathered;
    gathered = '';
    cancel?.();
    cancel = undefined;
    return text;
  };
  const flush = (): void => file.append(take());
  return {
    rest: file.rest,
    append: (text) => {
      gathered += text;
      cancel ??= monotonicClock.alarm(BUFFER_MS, flush);
    },
    appendAndSync: (text) => file.appendAndSync(take() + text),
    [Symbol.asyncDispose]: async () => {
      flush();
      await file[Symbol.asyncDispose]();
    },
  };
}
