import { mkdtempSync, rmdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execaSync } from 'execa';
import type { TestContext } from 'vitest';
import { codeOf } from '../errors/errors.ts';

/** A file system with room for a night's history, but only 200 inodes, which is removed after the test. */
export interface SmallDisk {
  readonly path: string;
  /** Takes all free blocks. A file can still grow to the end of its last block. */
  fill(): void;
  /** Frees what `fill` has taken. */
  free(): void;
  /** Takes all free inodes but this many. */
  leaveInodes(count: number): void;
  /** Throws if a file is open for writing. */
  makeReadOnly(): void;
}

/** Mounts a tmpfs. Skips the test if this user may not. */
export function smallDisk({ skip, onTestFinished }: TestContext): SmallDisk {
  const path = mkdtempSync(join(tmpdir(), 'blackstart-test-'));
  if (
    execaSync('mount', ['-t', 'tmpfs', '-o', 'size=2g,nr_inodes=200', 'tmpfs', path], {
      reject: false,
    }).failed
  ) {
    rmdirSync(path);
    skip('missing mount: this user cannot mount a tmpfs');
  }
  onTestFinished(() => {
    execaSync('umount', ['--lazy', path]);
    rmdirSync(path);
  });
  const fits = (name: string, bytes: number): boolean => {
    try {
      writeFileSync(join(path, name), Buffer.alloc(bytes), { flag: 'a' });
      return true;
    } catch (error) {
      if (codeOf(error) !== 'ENOSPC') throw error;
      return false;
    }
  };
  return {
    path,
    fill: () => {
      // Filling all of it would take 2 GiB of memory.
      execaSync('mount', ['-o', 'remount,size=8m', path]);
      fits('filler', 2 ** 23);
    },
    free: () => rmSync(join(path, 'filler')),
    leaveInodes: (count) => {
      for (let index = 0; fits(`filler-${index}`, 0);) index += 1;
      for (let index = 0; index < count; index += 1) rmSync(join(path, `filler-${index}`));
    },
    makeReadOnly: () => void execaSync('mount', ['-o', 'remount,ro', path]),
  };
}
