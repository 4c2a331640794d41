import { createHash } from 'node:crypto';
import { lstatSync, readFileSync, realpathSync, statSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import type { Pack } from 'tar-stream';
import type { InputFile } from '../../../core/user-files/digests.ts';
import { contentsDigest, type MountedFile } from '../../../core/user-files/mounted-files.ts';
import type { Provisioner } from '../plan.ts';

type Copied = Pick<Provisioner, 'root' | 'files'>;

/** The files of a copy by their names. Only a link to a folder above itself is still a link. */
export const copiedFiles = ({ root, files }: Copied): readonly InputFile[] =>
  files.map((name) => {
    const path = join(root, name);
    const stats = statSync(path);
    const file = { path, stats: stats.isDirectory() ? lstatSync(path) : stats };
    return [name, { ...file, permissions: modeOf(file).toString(8) }];
  });

/** Equal for equal copies, wherever the project lies. */
export function copyDigest(copied: Copied): string {
  const all = copiedFiles(copied).map(([name, file]) => [name, modeOf(file), contentsDigest(file)]);
  return createHash('sha256').update(JSON.stringify(all)).digest('hex');
}

/** Adds the copy to an archive, below a folder. */
export function addFiles(archive: Pack, copied: Copied, folder: string): void {
  for (const [own, file] of copiedFiles(copied)) {
    const name = join(folder, own);
    if (file.stats.isFile()) archive.entry({ name, mode: modeOf(file) }, readFileSync(file.path));
    else archive.entry({ name, type: 'symlink', linkname: wayUp(file.path) });
  }
}

/** As git keeps it, so that a checkout equals its work tree. */
const modeOf = ({ stats }: MountedFile): number => (stats.mode & 0o100 ? 0o755 : 0o644);

function wayUp(link: string): string {
  let folder = dirname(link);
  while (folder !== '/' && realpathSync(folder) !== realpathSync(link)) folder = dirname(folder);
  return relative(dirname(link), folder) || '.';
}
