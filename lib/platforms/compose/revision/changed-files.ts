import { relative } from 'node:path';
import { contentsDigest, filesBelow } from '../../../core/user-files/mounted-files.ts';

/** What `git pull` would do in a mounted folder. The paths are relative to it, and empty for a mounted file. */
export interface ChangedFiles {
  /** Contents come before their folder. */
  readonly removed: readonly string[];
  /** A folder comes before its contents. */
  readonly written: readonly string[];
}

export function changedFiles(from: string, to: string): ChangedFiles {
  if (from === to) return { removed: [], written: [] };
  const [before, after] = [digestsBelow(from), digestsBelow(to)];
  const lacking = (one: typeof before, other: typeof before): string[] =>
    [...one].flatMap(([path, digest]) => (other.get(path) === digest ? [] : path));
  return { removed: lacking(before, after).toReversed(), written: lacking(after, before) };
}

const EXECUTABLE = 0o100;

/** Docker creates a missing path as a folder. Git records no other permission than that to execute. */
const digestsBelow = (root: string): ReadonlyMap<string, string> =>
  new Map([
    ['', 'folder'],
    ...filesBelow([root]).map((file): [string, string] => [
      relative(root, file.path),
      file.stats.isDirectory()
        ? 'folder'
        : `${file.stats.mode & EXECUTABLE} ${contentsDigest(file)}`,
    ]),
  ]);
