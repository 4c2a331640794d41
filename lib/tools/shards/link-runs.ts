import {
  copyFileSync,
  existsSync,
  linkSync,
  mkdirSync,
  readdirSync,
  renameSync,
  rmSync,
} from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { storingResult, writing } from '../../core/errors/write-errors.ts';

/**
 * Puts the folders of runs into another folder, and leaves the originals as they are. Files are hard links if both
 * are on one file system. A run that is already there is kept.
 */
export function linkRuns(runs: readonly string[], into: string): void {
  for (const run of runs) {
    const target = join(into, basename(run));
    if (existsSync(target)) continue;
    // A half-copied folder must not look like a run.
    const partial = join(into, '.partial', basename(run));
    const link = (): void => {
      rmSync(partial, { recursive: true, force: true });
      try {
        linkFolder(run, partial);
        renameSync(partial, target);
      } finally {
        rmSync(dirname(partial), { recursive: true, force: true });
      }
    };
    if (storingResult(() => writing(target, link)) !== undefined) return;
  }
}

function linkFolder(from: string, to: string): void {
  mkdirSync(to, { recursive: true });
  for (const entry of readdirSync(from, { withFileTypes: true })) {
    const [source, target] = [join(from, entry.name), join(to, entry.name)];
    if (entry.isDirectory()) linkFolder(source, target);
    if (!entry.isFile()) continue;
    try {
      linkSync(source, target);
    } catch {
      copyFileSync(source, target);
    }
  }
}

/** The folders of finished runs in a folder. A CI's artifact has a copy of a run in place of the link `latest`. */
export const runFoldersIn = (folder: string): readonly string[] =>
  (existsSync(folder) ? readdirSync(folder, { withFileTypes: true }) : [])
    .filter((entry) => entry.isDirectory() && entry.name !== 'latest')
    .filter(({ name }) => existsSync(join(folder, name, 'results.json')))
    .map(({ name }) => join(folder, name));
