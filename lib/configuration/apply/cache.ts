import { createHash } from 'node:crypto';
import {
  existsSync,
  mkdirSync,
  readdirSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { homedir } from 'node:os';
import { dirname, join } from 'node:path';

interface WrittenFile {
  readonly name: string;
  readonly bytes: Buffer;
  readonly mode: number;
}

export const READABLE = 0o644;

/** The folder for translated files. It is a cache, because they can be regenerated at any time. */
const cache = (): string =>
  join(process.env['XDG_CACHE_HOME'] || join(homedir(), '.cache'), 'blackstart', 'files');

/** How many cached folders are kept: more than are in use at one time. */
const MAX_CACHED_FOLDERS = 50;

/** Writes files to a folder named after their hash, so the same files are written only once. */
export function writeToCache(files: readonly WrittenFile[]): string {
  const hash = createHash('sha256');
  for (const { name, bytes, mode } of files) {
    hash.update(`${name}\n${mode}\n${bytes.length}\n`).update(bytes);
  }
  const folder = join(cache(), hash.digest('hex').slice(0, 16));
  if (existsSync(folder)) return folder;
  // Write to a temporary folder, so that no other process sees an incomplete one.
  const draft = `${folder}.${process.pid}`;
  for (const { name, bytes, mode } of files) {
    mkdirSync(dirname(join(draft, name)), { recursive: true, mode: 0o700 });
    writeFileSync(join(draft, name), bytes, { mode });
  }
  try {
    renameSync(draft, folder);
  } catch (error) {
    rmSync(draft, { recursive: true });
    // Another command wrote the same folder at the same time.
    if (!existsSync(folder)) throw error;
  }
  evictOldest();
  return folder;
}

function evictOldest(): void {
  const all = readdirSync(cache()).map((name) => join(cache(), name));
  // Another command may be deleting them too.
  const writtenAt = (path: string) => statSync(path, { throwIfNoEntry: false })?.mtimeMs ?? 0;
  const byAge = all.toSorted((one, other) => writtenAt(other) - writtenAt(one));
  for (const folder of byAge.slice(MAX_CACHED_FOLDERS))
    rmSync(folder, { recursive: true, force: true });
}
