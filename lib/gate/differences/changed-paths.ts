import { createHash } from 'node:crypto';
import { closeSync, lstatSync, openSync, readlinkSync, readSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import type { Layer } from '../../configuration/layer.ts';
import { pathsIn } from '../../configuration/paths-in.ts';
import { codeOf } from '../../core/errors.ts';

/** A file that is not the same, byte for byte, in both folders. */
export interface ChangedPath {
  /** The path below the candidate; of a removed file, the path below the baseline. */
  readonly file: string;
  readonly change: 'added' | 'changed' | 'removed' | 'not readable';
}

/**
 * Compares all files of two folders, whether or not Blackstart can read them.
 *
 * A file that the candidate lacks is removed only if the candidate is a whole copy: it has an `etc` folder, or
 * it repeats a file unchanged. Any other candidate holds just the changed files.
 */
export function changedPaths(
  candidate: Layer,
  baseline: Layer | undefined,
): readonly ChangedPath[] {
  const after = filesIn('--candidate', candidate.folder);
  const before =
    baseline === undefined ? new Map<string, FoundFile>() : filesIn('--baseline', baseline.folder);
  const changed = [...after].flatMap(([key, { file, content }]): ChangedPath[] => {
    if (content === undefined) return [{ file, change: 'not readable' }];
    if (!before.has(key)) return [{ file, change: 'added' }];
    return before.get(key)?.content === content ? [] : [{ file, change: 'changed' }];
  });
  const hasEtc = [...after.values()].some(({ file }) =>
    /(^|\/)etc\//.test(join(basename(resolve(candidate.folder)), file)),
  );
  if (!hasEtc && changed.length === after.size) return changed;
  const removed = [...before].filter(([key]) => !after.has(key));
  return [...changed, ...removed.map(([, { file }]): ChangedPath => ({ file, change: 'removed' }))];
}

/** The same for `etc/hosts` and for `hosts`: a copy may be given with or without its `etc` folder. */
export const pathKey = (file: string): string => file.replace(/^etc\//, '');

interface FoundFile {
  readonly file: string;
  /** Undefined if it may not be read. */
  readonly content: string | undefined;
}

function filesIn(what: string, folder: string): ReadonlyMap<string, FoundFile> {
  const files = pathsIn(what, folder).filter((file) => !/(^|\/)\.git(\/|$)/.test(file));
  const all = new Set(files);
  return new Map(
    files.map((file) => [
      // A folder may have both `hosts` and `etc/hosts`.
      all.has(pathKey(file)) ? file : pathKey(file),
      { file, content: contentOf(join(folder, file)) },
    ]),
  );
}

/** A text that differs if the bytes, the executable bit or the target of a link differ. */
function contentOf(path: string): string | undefined {
  try {
    const stats = lstatSync(path);
    if (stats.isSymbolicLink()) return `link to ${readlinkSync(path)}`;
    if (stats.isDirectory()) return undefined;
    return stats.isFile() ? `${stats.mode & 0o100} ${digestOf(path)}` : 'special file';
  } catch (error) {
    // ENOENT: Node can't open a file whose name is not in UTF-8.
    if (['EACCES', 'ENOENT'].includes(codeOf(error))) return undefined;
    throw error;
  }
}

function digestOf(path: string): string {
  const hash = createHash('sha256');
  const chunk = Buffer.allocUnsafe(64 * 1024);
  const file = openSync(path, 'r');
  try {
    for (let size = readSync(file, chunk); size > 0; size = readSync(file, chunk)) {
      hash.update(chunk.subarray(0, size));
    }
  } finally {
    closeSync(file);
  }
  return hash.digest('hex');
}
