import { existsSync, mkdtempDisposableSync, readdirSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, relative, sep } from 'node:path';
import { packageFolder } from '../../../core/package-folder.ts';
import { runProgram } from '../host/run-program.ts';
import { copyPackage } from '../images/package-copy.ts';
import type { BesideContainer } from './container.ts';

// For an engine on another host: the project goes there before a command, and what has changed comes back after it.

export const PACKAGE_COPY = '/opt/blackstart';
const SENT = '/run/package-sent';

/** Copies this Blackstart unless an earlier command has, and lets the project import it. */
export async function sendPackage({ id, folder }: BesideContainer, root: string): Promise<void> {
  const { failed } = await runProgram('docker', ['exec', id, 'test', '-e', SENT], {
    reject: false,
  });
  if (!failed) return;
  using staged = mkdtempDisposableSync(join(tmpdir(), 'blackstart-package-'));
  copyPackage(packageFolder, staged.path, { commit: undefined });
  const link =
    root === packageFolder
      ? `ln -s ${PACKAGE_COPY}/node_modules "$0/node_modules"`
      : `mkdir "$0/node_modules" && ln -s ${PACKAGE_COPY} "$0/node_modules/blackstart"`;
  await send(
    staged.path,
    ['.'],
    [
      id,
      'sh',
      '-c',
      `mkdir -p ${PACKAGE_COPY} && tar -xf - -C ${PACKAGE_COPY} && ${link} && touch ${SENT}`,
      folder,
    ],
  );
}

export interface Project {
  readonly root: string;
  readonly reports: string;
  /** The paths that the command names. */
  readonly paths: readonly string[];
}

/** Copies the project without node_modules, and without the stored runs that the command does not name. */
export async function sendProject(
  { id }: BesideContainer,
  { root, reports, paths }: Project,
): Promise<void> {
  const isNamed = (run: string): boolean =>
    paths.some((path) => `${path}${sep}`.startsWith(`${run}${sep}`));
  const runs = existsSync(reports) ? readdirSync(reports, { withFileTypes: true }) : [];
  const leftOut = runs.filter(
    (one) => one.isDirectory() && /^\d{8}-/.test(one.name) && !isNamed(join(reports, one.name)),
  );
  const excluded = [
    'node_modules',
    ...leftOut.map(({ name }) => `./${relative(root, join(reports, name)).replaceAll(sep, '/')}`),
  ];
  using listed = mkdtempDisposableSync(join(tmpdir(), 'blackstart-excluded-'));
  writeFileSync(join(listed.path, 'list'), excluded.join('\n'));
  await send(root, ['-X', join(listed.path, 'list'), '.'], [id, 'tar', '-xf', '-']);
}

async function send(
  folder: string,
  what: readonly string[],
  receiver: readonly string[],
): Promise<void> {
  const { execa } = await import('execa');
  // The tar of macOS would add a file of metadata for each file.
  const packing = execa('tar', ['-cf', '-', ...what], {
    cwd: folder,
    buffer: { stdout: false },
    env: { COPYFILE_DISABLE: '1' },
  });
  await packing.pipe('docker', ['exec', '--interactive', ...receiver]);
}

export async function fetchChanges({ id }: BesideContainer, root: string): Promise<void> {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'blackstart-changes-'));
  const file = join(folder.path, 'changes.tar');
  await runProgram('docker', ['exec', id, 'beside', 'changes'], {
    stdout: { file },
    buffer: { stdout: false },
  });
  await runProgram('tar', ['-xmof', file], { cwd: root });
}
