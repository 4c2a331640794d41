// A folder that is full or read-only is a problem of the host. It is no bug, and says nothing about the cluster.

import { existsSync, mkdirSync, statfsSync } from 'node:fs';
import { basename, dirname, resolve } from 'node:path';
import { codeOf, HarnessError, messageOf, UsageError } from './errors.ts';

const NOT_WRITTEN = 'NOT_WRITTEN';

/**
 * Runs a write to `path`.
 *
 * @param remedy how to choose another place
 * @throws HarnessError with the folder and the cause, if the file system refuses the write
 */
export function writing<T>(path: string, write: () => T, remedy?: string): T {
  try {
    return write();
  } catch (cause) {
    throw cause instanceof Error && 'syscall' in cause ? writeError(path, cause, remedy) : cause;
  }
}

/** Describes why the file system has refused a write to `path`. */
export function writeError(
  path: string,
  cause: unknown,
  remedy = 'use another folder for the reports',
): HarnessError {
  const folder = dirname(resolve(path));
  const code = codeOf(cause);
  const known = code === 'ENOSPC' && lacksInodes(folder) ? NO_INODES : CAUSES[code];
  const why = known === undefined ? messageOf(cause) : `${known.why} (${code})`;
  return new HarnessError(NOT_WRITTEN, `cannot write ${basename(path)} in ${folder}: ${why}`, {
    hint: `${known?.fix ?? 'Check that folder'}, or ${remedy}.`,
    facts: { folder },
    cause,
  });
}

/** The error for a full or read-only disk that has refused any other write, such as one to a cache. */
export function refusedWrite(thrown: unknown): HarnessError | undefined {
  const code = codeOf(thrown);
  const { syscall, path } = Object(thrown);
  const known = ['ENOSPC', 'EDQUOT', 'EROFS'].includes(code) && syscall && CAUSES[code];
  if (!known) return undefined;
  const what = typeof path === 'string' ? path : 'a file';
  return new HarnessError(NOT_WRITTEN, `cannot write ${what}: ${known.why} (${code})`, {
    hint: `${known.fix}. Blackstart also writes to the temporary folder, and to ~/.cache.`,
    cause: thrown,
  });
}

interface Cause {
  readonly why: string;
  readonly fix: string;
}

const NO_INODES: Cause = { why: 'the disk has no free inodes', fix: 'Remove files from that disk' };
const NOT_PERMITTED: Cause = { why: 'permission is denied', fix: 'Let this user write there' };

const CAUSES: Readonly<Record<string, Cause>> = {
  ENOSPC: { why: 'the disk is full', fix: 'Free space on that disk' },
  EDQUOT: { why: 'the disk quota is exceeded', fix: 'Remove files, or raise the quota' },
  EFBIG: { why: 'the file is larger than allowed', fix: 'Raise the limit of `ulimit -f`' },
  EROFS: { why: 'the file system is read-only', fix: 'Mount it for writing' },
  EACCES: NOT_PERMITTED,
  EPERM: NOT_PERMITTED,
};

/** A file system without a fixed number of inodes reports 0 for both numbers. */
function lacksInodes(folder: string): boolean {
  if (!existsSync(folder)) return folder !== dirname(folder) && lacksInodes(dirname(folder));
  const { files, ffree } = statfsSync(folder);
  return files > 0 && ffree === 0;
}

/** Like `writing`, for a path that the user has chosen. If no such file can exist, that is a UsageError. */
export function writingChosen<T>(path: string, write: () => T, remedy?: string): T {
  try {
    return writing(path, write, remedy);
  } catch (error) {
    if (!(error instanceof HarnessError) || !WRONG_PATH.includes(codeOf(error.cause))) throw error;
    throw new UsageError(error.message, error);
  }
}

const WRONG_PATH = ['ENOENT', 'ENOTDIR', 'EISDIR', 'EEXIST', 'ELOOP', 'ENAMETOOLONG'];

/** Creates a folder that the user has chosen, or one below it. */
export function makeFolder(folder: string, remedy = 'choose another folder with --reports'): void {
  writingChosen(folder, () => mkdirSync(folder, { recursive: true }), remedy);
}

/** Runs a write, and returns its error if the file system refuses it. */
export function writeErrorOf(write: () => void): HarnessError | undefined {
  try {
    write();
    return undefined;
  } catch (error) {
    if (error instanceof HarnessError && error.code === NOT_WRITTEN) return error;
    throw error;
  }
}

let postponed: HarnessError | undefined;

/**
 * Runs a write that stores a result which is already known. If it fails, the command still prints that result, and
 * then ends with the error. Returns the error.
 */
export const storingResult = (write: () => void): HarnessError | undefined =>
  postponeWriteError(writeErrorOf(write));

/** Keeps an error, if there is one, for the end of the command. The first one counts. Returns its argument. */
export function postponeWriteError(error: HarnessError | undefined): HarnessError | undefined {
  postponed ??= error;
  return error;
}

/** Returns the error that was kept for the end of the command, and forgets it. */
export function takeWriteError(): HarnessError | undefined {
  const error = postponed;
  postponed = undefined;
  return error;
}
