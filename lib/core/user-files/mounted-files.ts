import { createHash } from 'node:crypto';
import {
  closeSync,
  lstatSync,
  openSync,
  readdirSync,
  readFileSync,
  readlinkSync,
  readSync,
  type Stats,
  statSync,
} from 'node:fs';
import { dirname, extname, join } from 'node:path';
import { codeOf, UsageError } from '../errors/errors.ts';
import { sum } from '../lists.ts';
import { decodeText } from '../text/encoding.ts';

/** Mounted files are copied for each run, to disks that are usually in memory. */
export const MAX_MOUNTED = { files: 20_000, mib: 512 };

/** A file, folder or link that a container gets from this host. */
export interface MountedFile {
  readonly path: string;
  readonly stats: Stats;
  /** The permissions of its copy, if the copy does not keep the owner and the mode. */
  readonly permissions?: string;
}

/** These files and folders with their contents, within the same limits. */
export function filesBelow(roots: readonly string[]): readonly MountedFile[] {
  const found = new Map<string, MountedFile>();
  let bytes = 0;
  for (const root of new Set(roots)) {
    for (const file of walk(root, statSync(root, { throwIfNoEntry: false }))) {
      if (!found.has(file.path)) bytes += file.stats.size;
      found.set(file.path, file);
      if (found.size <= MAX_MOUNTED.files && bytes <= MAX_MOUNTED.mib * 2 ** 20) continue;
      throw new UsageError(
        `expected at most ${MAX_MOUNTED.files.toLocaleString('en')} mounted files and ${MAX_MOUNTED.mib} MiB, found more with ${root}`,
        {
          hint: 'Each run copies them. Mount a smaller folder, or an empty volume, in an override file.',
        },
      );
    }
  }
  return [...found.values()];
}

/** A file, or a folder and then its contents. Links inside it are not followed. */
export function* walk(path: string, stats: Stats | undefined): Generator<MountedFile> {
  if (stats === undefined) return;
  yield { path, stats };
  if (!stats.isDirectory()) return;
  for (const name of unlessForbidden(() => readdirSync(path))?.toSorted() ?? []) {
    yield* walk(join(path, name), lstatSync(join(path, name), { throwIfNoEntry: false }));
  }
}

/** Docker reads mounted files as root, so a container may get files that this process cannot read. */
export function unlessForbidden<T>(read: () => T): T | undefined {
  try {
    return read();
  } catch (error) {
    if (codeOf(error) === 'EACCES') return undefined;
    throw error;
  }
}

const MAX_TEXT_BYTES = 256 * 1_024;

/** The contents of a small text file; undefined for anything else. */
export function textOf({ path, stats }: MountedFile): string | undefined {
  if (!stats.isFile() || stats.size > MAX_TEXT_BYTES) return undefined;
  const text = unlessForbidden(() => decodeText(readFileSync(path)));
  return text?.includes('\0') === false ? text : undefined;
}

const CONFIGURATION =
  /\.(?:conf|config|cfg|cnf|ini|acl|env|sh|json|ya?ml|toml|template|tmpl|tpl)$|\/[^./]+$/;

/**
 * The texts of these files, in their order, up to a total size, because a project may mount more
 * text than fits in memory. The files that look least like configuration are left out. That is
 * judged by the name, and by the total size of the files with the same extension in the same
 * folder.
 */
export function configurationTexts(
  files: readonly MountedFile[],
  maxBytes: number,
): readonly string[] {
  const small = files.filter(({ stats }) => stats.isFile() && stats.size <= MAX_TEXT_BYTES);
  const ranked = [
    ...Map.groupBy(small, ({ path }) => `${dirname(path)}/*${extname(path)}`).values(),
  ]
    .flatMap((alike) => {
      const bytes = sum(alike, ({ stats }) => stats.size);
      return alike.map((file) => ({
        file,
        bytes,
        isOther: Number(!CONFIGURATION.test(file.path)),
      }));
    })
    .toSorted(
      (one, other) =>
        Number(one.bytes > maxBytes) - Number(other.bytes > maxBytes) ||
        one.isOther - other.isOther ||
        one.file.stats.size - other.file.stats.size,
    );
  const chosen = new Set<MountedFile>();
  let leftBytes = maxBytes;
  for (const { file } of ranked) {
    if (file.stats.size > leftBytes) continue;
    leftBytes -= file.stats.size;
    chosen.add(file);
  }
  return small.flatMap((file) => (chosen.has(file) ? (textOf(file) ?? []) : []));
}

/** Equal for files with equal contents. An unreadable file equals only itself. */
export function contentsDigest({ path, stats }: MountedFile): string {
  if (stats.isSymbolicLink()) return `link to ${readlinkSync(path)}`;
  const unreadable = `${UNREADABLE} ${stats.ino} ${stats.mtimeMs}`;
  if (stats.isDirectory()) return unlessForbidden(() => readdirSync(path)) ? 'folder' : unreadable;
  if (!stats.isFile()) return 'special';
  return unlessForbidden(() => sha256Of(path)) ?? unreadable;
}

/** How the digest of an unreadable file begins. */
export const UNREADABLE = 'unreadable';

/** A file may be too large for memory. */
function sha256Of(path: string): string {
  const hash = createHash('sha256');
  const chunk = Buffer.allocUnsafe(64 * 1024);
  const file = openSync(path, 'r');
  try {
    for (let size = readSync(file, chunk); size > 0; size = readSync(file, chunk))
      hash.update(chunk.subarray(0, size));
  } finally {
    closeSync(file);
  }
  return hash.digest('hex');
}

/** Like `textOf`, for a path. */
export function smallTextAt(path: string): string | undefined {
  const stats = statSync(path, { throwIfNoEntry: false });
  return stats && textOf({ path, stats });
}

/** The permissions of a mounted file, as `ls -n` shows them. A container sees the owner's number too. */
export const permissionsOf = ({ stats: { mode, uid, gid }, permissions }: MountedFile): string =>
  permissions ?? `${(mode & 0o7777).toString(8)} ${uid}:${gid}`;
