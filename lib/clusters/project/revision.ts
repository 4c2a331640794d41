import { createHash } from 'node:crypto';
import {
  chmodSync,
  chownSync,
  copyFileSync,
  existsSync,
  globSync,
  lstatSync,
  mkdirSync,
  readdirSync,
  readlinkSync,
  realpathSync,
  renameSync,
  rmSync,
  statSync,
  symlinkSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { homedir } from 'node:os';
import { basename, dirname, join, relative } from 'node:path';
import { monotonicClock } from '../../core/async/clock.ts';
import { UsageError } from '../../core/errors/errors.ts';
import { type MountedFile, unlessForbidden, walk } from '../../core/user-files/mounted-files.ts';
import { foldersAbove, isWithin, realPlace } from '../../core/user-files/paths.ts';
import type { Checkout } from '../../model/deployment/versions.ts';
import { ownerState, thisProcess } from '../../platforms/docker/api/owner.ts';
import { commitOf, git, gitPaths, topOf } from './git.ts';

/** A checkout holds the project's secrets, so it is not kept among the reports, which CI uploads. */
const cache = (): string =>
  join(process.env['XDG_CACHE_HOME'] || join(homedir(), '.cache'), 'blackstart', 'revisions');

const KEPT_MS = 7 * 24 * 3_600_000;

/**
 * Checks a git revision out with its submodules, without changing the repository. Files that git
 * ignores, such as `.env` or keys, are those of the work tree. So are owners, modes and empty folders.
 *
 * @param copied The ignored folders to copy, from the top of the work tree. The others are linked, because they may be large.
 * @throws UsageError if there is no such revision
 */
export function checkOut(
  revision: string,
  folder: string,
  copied: readonly string[] = [],
): Checkout {
  const commit = commitOf(folder, revision);
  const top = topOf(folder);
  if (commit === undefined || top === undefined) {
    throw new UsageError(`--baseline: expected a folder or a git revision, found '${revision}'`, {
      hint: 'In CI, fetch the revision first. A shallow clone may not have it.',
    });
  }
  const trees = withSubmodules({ path: '', commit, gitFolder: gitFolderOf(top) }, top);
  const tracked = new Set(trees.flatMap(({ files }) => files));
  const borrowed = trees
    .flatMap(({ path }) => untrackedIn(join(top, path)).map((one) => join(path, one)))
    .filter((path) => !tracked.has(path));
  const isLinked = (path: string): boolean =>
    !statSync(join(top, path)).isFile() && !copied.some((one) => isWithin(path, one));
  const linked = borrowed.filter(isLinked).map((path) => path.replace(/\/$/, ''));
  const files = borrowed
    .filter((path) => !isLinked(path))
    .map((path) => join(top, path))
    .flatMap((path) => {
      // A link to a file is replaced by its contents, unless the revision has its own version of that file.
      const isReplaced = statSync(path).isFile() && !tracked.has(relative(top, realpathSync(path)));
      return [...walk(path, isReplaced ? statSync(path) : lstatSync(path))];
    });
  const stamps = [linked, files.map(({ path, stats }) => [path, stats.ctimeMs])];
  const absent = trees.flatMap(({ path, gitFolder }) => (gitFolder === undefined ? path : []));
  const unrecorded = unrecordedIn(top, {
    present: [...tracked, ...files.map(({ path }) => relative(top, path))],
    untracked: trees.flatMap(({ path }) => untrackedFolders(top, path)),
  });
  const key = createHash('sha256')
    .update(JSON.stringify([top, commit, stamps, absent, unrecorded]))
    .digest('hex');
  mkdirSync(cache(), { recursive: true, mode: 0o700 });
  writeFileSync(join(cache(), `${USED_BY}${encodeURIComponent(thisProcess())}`), '');
  const place = join(realpathSync(cache()), key.slice(0, 16));
  // The folder has the same name, because a platform may name the project after it.
  const copyIn = (root: string) => join(root, basename(top));
  if (!existsSync(place)) {
    const draft = `${place}.${process.pid}`;
    if (!trees.every((tree) => write(tree, copyIn(draft))))
      throw new UsageError(`--baseline: git could not check out ${revision}`, {
        hint: 'Check it out yourself, and give its folder.',
      });
    for (const path of linked)
      addIfMissing(join(copyIn(draft), path), (to) => symlinkSync(join(top, path), to));
    for (const file of files)
      addIfMissing(join(copyIn(draft), relative(top, file.path)), (to) => copyTo(to, file));
    addUnrecorded(copyIn(draft), unrecorded);
    if (existsSync(place)) rmSync(draft, { recursive: true });
    else renameSync(draft, place);
  }
  keepOnlyRecent(place);
  const copy = copyIn(place);
  const own = join(copy, relative(top, realpathSync(folder)));
  const links = linked
    .map((path) => join(copy, path))
    .filter((path) => lstatSync(path, { throwIfNoEntry: false })?.isSymbolicLink());
  return { folder: own, commit, top, copy, borrowed, links, absent };
}

/**
 * Filters paths of the work tree to those that a checkout takes from it: ignored files, and an untracked `.env`. They
 * need not exist.
 */
export function wouldBeBorrowed(paths: readonly string[], top: string): readonly string[] {
  if (paths.length === 0) return [];
  const input = paths.join('\0');
  const ignored = new Set(
    gitPaths(top, ['check-ignore', '-z', '--stdin', '--no-index'], { input }),
  );
  const tracked = new Set(gitPaths(top, ['ls-files', '-z']).map((name) => join(top, name)));
  return paths.filter(
    (path) => (ignored.has(path) || basename(path) === '.env') && !tracked.has(path),
  );
}

/** A commit of the repository, or of one of its submodules. */
interface Tree {
  /** From the top of the repository. */
  readonly path: string;
  readonly commit: string;
  /** Undefined if this clone lacks the commit. */
  readonly gitFolder: string | undefined;
}

/** A tree with the paths of its files, and then its submodules at the commits that it records. */
function withSubmodules(
  tree: Tree,
  top: string,
): readonly (Tree & { readonly files: readonly string[] })[] {
  const { path, commit, gitFolder } = tree;
  if (gitFolder === undefined) return [{ ...tree, files: [] }];
  const ask = (folder: string, ...words: string[]) =>
    git(top, ['--git-dir', folder, '--work-tree', top, ...words]);
  const entries = [
    ...(ask(gitFolder, 'ls-tree', '-rz', commit) ?? '').matchAll(/(\w+) (\w+)\t([^\0]+)\0/g),
  ].map(([, type, id = '', name = '']) => ({ type, id, name }));
  const submodules = entries
    .filter(({ type }) => type === 'commit')
    .flatMap(({ id, name }) => {
      // git keeps a submodule that the work tree has moved or removed under its name.
      const settings = ask(gitFolder, 'config', '--list', '--blob', `${commit}:.gitmodules`) ?? '';
      const [, kept = name] =
        new RegExp(`^submodule\\.(.+)\\.path=${RegExp.escape(name)}$`, 'm').exec(settings) ?? [];
      const own = [gitFolderOf(join(top, path, name)), join(gitFolder, 'modules', kept)].find(
        (one) => one !== undefined && ask(one, 'cat-file', '-e', id) !== undefined,
      );
      return withSubmodules({ path: join(path, name), commit: id, gitFolder: own }, top);
    });
  return [{ ...tree, files: entries.map(({ name }) => join(path, name)) }, ...submodules];
}

const gitFolderOf = (top: string): string | undefined =>
  existsSync(join(top, '.git')) ? git(top, ['rev-parse', '--absolute-git-dir'])?.trim() : undefined;

/** Writes the files of a tree below `copy`. Returns false if git fails. */
function write({ path, commit, gitFolder }: Tree, copy: string): boolean {
  const folder = join(copy, path);
  mkdirSync(folder, { recursive: true });
  if (gitFolder === undefined) return true;
  const env = { GIT_DIR: gitFolder, GIT_WORK_TREE: folder, GIT_INDEX_FILE: `${copy}.index` };
  return (
    git(folder, ['read-tree', commit], { env }) !== undefined &&
    git(folder, ['checkout-index', '--all'], { env }) !== undefined
  );
}

/** Ignored files and folders, and each untracked `.env`. Other untracked files belong to the change. */
function untrackedIn(top: string): readonly string[] {
  if (!existsSync(join(top, '.git'))) return [];
  const list = (...words: string[]) =>
    gitPaths(top, ['ls-files', '-z', '--others', '--exclude-standard', ...words]);
  const all = [...list('--ignored', '--directory'), ...list('--', ':(glob)**/.env')];
  return all.filter((path) => existsSync(join(top, path)));
}

const untrackedFolders = (top: string, tree: string): readonly string[] =>
  gitPaths(join(top, tree), ['ls-files', '-z', '--others', '--exclude-standard', '--directory'])
    .filter((path) => path.endsWith('/'))
    .map((path) => join(tree, path));

/** The revision may have a file that the work tree now ignores, or a link that leads out of the checkout. */
function addIfMissing(path: string, add: (path: string) => void): void {
  if (realPlace(path) !== path || existsSync(path)) return;
  mkdirSync(dirname(path), { recursive: true });
  add(path);
}

/** Leaves out sockets, and files that this user may not read. */
function copyTo(to: string, { path, stats }: MountedFile): void {
  if (stats.isDirectory()) mkdirSync(to);
  else if (stats.isSymbolicLink()) symlinkSync(readlinkSync(path), to);
  else if (stats.isFile()) unlessForbidden(() => copyFileSync(path, to));
}

/** Each process that uses a checkout leaves an empty file, named with this prefix and the id of the process. */
const USED_BY = 'used-by-';

/** Removes all checkouts, with their copies of ignored files, unless a process that uses one still runs. */
export function removeCheckouts(): void {
  const owners = globSync(`${USED_BY}*`, { cwd: cache() }).map((name) =>
    decodeURIComponent(name.slice(USED_BY.length)),
  );
  if (!owners.some((owner) => ownerState(owner) === 'alive'))
    rmSync(cache(), { recursive: true, force: true });
}

function keepOnlyRecent(used: string): void {
  const now = monotonicClock.wallTime();
  utimesSync(used, now / 1_000, now / 1_000);
  for (const path of readdirSync(cache()).map((name) => join(cache(), name))) {
    const usedAt = statSync(path, { throwIfNoEntry: false })?.mtimeMs ?? now;
    if (now - usedAt > KEPT_MS) rmSync(path, { recursive: true, force: true });
  }
}

/** What a work tree has and git does not record. Paths are from its top. */
interface Unrecorded {
  /** A parent comes before its sub-folders. */
  readonly emptyFolders: readonly string[];
  readonly modes: readonly (readonly [path: string, mode: number, uid: number, gid: number])[];
}

function unrecordedIn(
  top: string,
  { present, untracked }: Readonly<Record<'present' | 'untracked', readonly string[]>>,
): Unrecorded {
  const emptyFolders = untracked.flatMap((path) => emptyTree(top, path));
  const modes = ['.', ...present, ...foldersAbove(present), ...emptyFolders]
    .filter((path) => existsSync(join(top, path)))
    .map((path) => {
      const { mode, uid, gid } = statSync(join(top, path));
      return [path, mode, uid, gid] as const;
    });
  return { emptyFolders, modes };
}

/** A folder with those below it, if none of them has a file. */
function emptyTree(top: string, path: string): readonly string[] {
  const found = [join(path, '.')];
  try {
    for (const folder of found) {
      const entries = readdirSync(join(top, folder), { withFileTypes: true });
      if (!entries.every((entry) => entry.isDirectory())) return [];
      found.push(...entries.map(({ name }) => join(folder, name)));
    }
    return found;
  } catch {
    // This user may not read it.
    return [];
  }
}

/**
 * Adds the empty folders, owners and modes to a checkout. `copy` is its real path. Links are not followed, because they
 * may lead out of the checkout.
 */
function addUnrecorded(copy: string, { emptyFolders, modes }: Unrecorded): void {
  const own = (path: string) =>
    existsSync(path) && realPlace(path) === path ? lstatSync(path) : undefined;
  for (const path of emptyFolders.map((one) => join(copy, one))) {
    if (own(dirname(path))?.isDirectory() && !lstatSync(path, { throwIfNoEntry: false }))
      mkdirSync(path);
  }
  for (const [name, mode, uid, gid] of modes) {
    const stats = own(join(copy, name));
    if (stats === undefined) continue;
    // Only root may give a file away.
    if (process.getuid?.() === 0) chownSync(join(copy, name), uid, gid);
    // A folder must stay removable.
    chmodSync(
      join(copy, name),
      stats.isDirectory() ? mode | 0o700 : withExecutable(mode, stats.mode),
    );
  }
}

/** The mode from the work tree, with the executable bit that the revision has recorded. */
function withExecutable(mode: number, recorded: number): number {
  if ((mode & 0o100) === (recorded & 0o100)) return mode;
  return recorded & 0o100 ? mode | ((mode & 0o444) >> 2) : mode & ~0o111;
}
