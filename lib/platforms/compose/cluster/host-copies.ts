import { existsSync } from 'node:fs';
import { posix, relative } from 'node:path';
import { buffer } from 'node:stream/consumers';
import type Docker from 'dockerode';
import { pack } from 'tar-stream';
import { HarnessError } from '../../../core/errors/errors.ts';
import { shellQuote } from '../../../core/text/shell-quote.ts';
import { contentsDigest, filesBelow } from '../../../core/user-files/mounted-files.ts';
import { withoutNetwork } from '../../docker/api/container-options.ts';
import { exec } from '../../docker/api/exec.ts';
import { labels as labelNames } from '../../docker/api/labels.ts';
import type { Store } from '../project/storage.ts';

/** A run's copies of the files that a project mounts. The originals are only read. */
export interface HostCopies {
  /** Copies with owners and permissions. A missing path becomes an empty folder, as in Docker. */
  fill(stores: readonly Store[]): Promise<void>;
  /** Resolves to the stores that have changed. */
  update(sources: ReadonlyMap<Store, string>): Promise<readonly Store[]>;
  /** The path of a bind mount's copy on the Docker host. */
  pathOf(store: Store): string | undefined;
}

interface CopierOptions {
  readonly docker: Docker;
  readonly image: string;
  readonly labels: Readonly<Record<string, string>>;
}

interface Copy {
  readonly store: Store;
  readonly volume: string;
  readonly from: string;
  /** Absent if everything is copied. */
  readonly changes?: ChangedFiles;
}

/** The name of a bind mount's copy in its volume. It may be a file, which cannot be a volume itself. */
export const COPY = 'copy';

export function hostCopies(
  volumes: ReadonlyMap<Store, string>,
  options: CopierOptions,
): HostCopies {
  const sources = new Map<Store, string>();
  const paths = new Map<Store, string>();
  const copyOf = (store: Store): readonly Copy[] => {
    const [volume, from = store.copyOf] = [volumes.get(store), sources.get(store)];
    return volume === undefined || from === undefined ? [] : [{ store, volume, from }];
  };
  return {
    pathOf: (store) => paths.get(store),
    fill: async (stores) => {
      const all = stores.flatMap(copyOf);
      await runCopier(all, options);
      for (const { store, volume } of all.filter((one) => one.store.isBindMount)) {
        const { Mountpoint, Options } = await options.docker.getVolume(volume).inspect();
        paths.set(store, `${Options?.['device'] ?? Mountpoint}/${COPY}`);
      }
    },
    update: async (next) => {
      const all = [...next]
        .flatMap(([store, from]) =>
          copyOf(store).map((old) => ({ ...old, from, changes: changedFiles(old.from, from) })),
        )
        .filter(({ changes }) => changes.removed.length + changes.written.length > 0);
      await runCopier(all, options);
      for (const [store, from] of next) sources.set(store, from);
      return all.map(({ store }) => store);
    },
  };
}

async function runCopier(
  all: readonly Copy[],
  { docker, image, labels }: CopierOptions,
): Promise<void> {
  if (all.length === 0) return;
  const copier = await docker.createContainer({
    Image: image,
    // It has the machines' disks mounted, so it must be removed before the disk store.
    Labels: { ...labels, [labelNames.machine]: '' },
    ...withoutNetwork({
      Binds: all.map(({ volume }, index) => `${volume}:/to/${index}:nocopy`),
      Mounts: all.flatMap(({ from }, index) =>
        existsSync(from)
          ? { Type: 'bind' as const, Source: from, Target: `/from/${index}`, ReadOnly: true }
          : [],
      ),
    }),
  });
  await copier.start();
  // It may be too long for an argument.
  const archive = pack();
  archive.entry({ name: 'copy.sh' }, [FUNCTIONS, ...all.flatMap(commandsOf)].join('\n'));
  archive.finalize();
  await copier.putArchive(await buffer(archive), { path: '/' });
  const { exitCode, output } = await exec(docker, copier, ['sh', '-e', '/copy.sh']);
  await copier.remove({ force: true });
  if (exitCode === 0) return;
  throw new HarnessError('DISK', `the mounted files could not be copied: ${output.trim()}`, {
    hint: 'If a disk is full, raise `diskSize`.',
  });
}

/**
 * Shell functions that, like git, replace a file by a new one. A container that mounts only that file sees the change
 * at its next start.
 */
const FUNCTIONS = `is_folder() { [ -d "$1" ] && [ ! -L "$1" ]; }
remove() { if is_folder "$1"; then rmdir --ignore-fail-on-non-empty "$1"; else rm -f "$1"; fi; }
write() {
  if is_folder "$1" && is_folder "$2"; then return; fi
  rm -rf "$2"; mkdir -p "\${2%/*}"; cp -aT "$1" "$2"
}`;

function commandsOf({ store, from, changes }: Copy, index: number): readonly string[] {
  const source = (path = ''): string => shellQuote(posix.join(`/from/${index}`, path));
  const target = (path = ''): string =>
    shellQuote(posix.join(`/to/${index}`, store.isBindMount ? COPY : '', path));
  const removals = changes?.removed.map((path) => `remove ${target(path)}`) ?? [];
  if (!existsSync(from)) return [...removals, `mkdir -p ${target()}`];
  if (changes === undefined) return [`cp -aT ${source()} ${target()}`];
  return [...removals, ...changes.written.map((path) => `write ${source(path)} ${target(path)}`)];
}

/** What `git pull` would do in a mounted folder. The paths are relative to it, and empty for a mounted file. */
interface ChangedFiles {
  /** Contents come before their folder. */
  readonly removed: readonly string[];
  /** A folder comes before its contents. */
  readonly written: readonly string[];
}

function changedFiles(from: string, to: string): ChangedFiles {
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
