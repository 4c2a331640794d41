import { existsSync, statSync } from 'node:fs';
import { dirname, join, relative, resolve } from 'node:path';
import { credentialText } from '../../../core/deployment/project.ts';
import { UsageError } from '../../../core/errors/errors.ts';
import type { Provisioner } from '../plan.ts';
import { configPaths, pathFrom } from './config.ts';
import { type ProjectFiles, projectFiles } from './files.ts';
import type { ProjectOptions } from './options.ts';
import { vaultFiles } from './vault.ts';
import { WORDING } from './wording.ts';

export interface FoundFiles extends Pick<ProjectFiles, 'trees' | 'keys'> {
  readonly provisioner: Provisioner;
}

/**
 * Finds the files of a project.
 *
 * @param sshKeys more files to leave out
 * @throws UsageError if the options do not fit together
 */
export function findFiles(options: ProjectOptions, sshKeys: readonly string[] = []): FoundFiles {
  const { rollout, limit, packageSources = [], mayFail = [] } = options;
  const commands = [options.command ?? []].flat();
  const absolute = (paths: readonly string[] = []) => paths.map((path) => resolve(path));
  const [folder = '', ...more] = absolute(options.folders);
  const [playbooks, inventories] = [absolute(options.playbooks), absolute(options.inventory)];
  const hint = `${WORDING.page} describes the settings.`;
  if (playbooks.length > 0 === commands.length > 0) {
    const found = commands.length === 0 ? 'neither' : 'both';
    throw new UsageError(`expected playbooks or a command, found ${found}`, { hint });
  }
  if (statSync(folder, { throwIfNoEntry: false })?.isDirectory() !== true)
    throw new UsageError(`expected a folder as the first of folders, found '${folder}'`, { hint });
  const config = configPaths(folder);
  const ofShell = process.env['ANSIBLE_VAULT_PASSWORD_FILE'];
  const passwordFiles = [
    options.vaultPasswordFile && pathFrom(folder, options.vaultPasswordFile),
    ofShell && pathFrom('.', ofShell),
    config.vaultPasswordFile,
  ].flatMap((path) => path || []);
  const [vaultPasswordFile] = passwordFiles;
  const listed = config.vaultIdentities.map(({ file }) => file);
  // Ansible ignores a missing identity if it has another password.
  const vaultIdentities = config.vaultIdentities.filter(({ file }) => existsSync(file));
  const given = vaultFiles({ vaultPasswordFile, vaultIdentities });
  for (const file of given.length > 0 ? given : listed) credentialText(file, WORDING);
  const { root, files, emptyFolders, trees, keys } = projectFiles(
    folder,
    [
      ...more,
      ...playbooks,
      ...playbooks.map((path) => dirname(path)),
      ...[...inventories, ...config.used].flatMap(withVariables),
    ],
    [
      ...passwordFiles,
      ...listed,
      ...config.leftOut,
      ...sshKeys.map((path) => pathFrom(folder, path)),
    ],
  );
  const fromRoot = (path: string) => relative(root, path) || '.';
  const provisioner: Provisioner = {
    root,
    files,
    emptyFolders,
    workingFolder: fromRoot(folder),
    playbooks: playbooks.map(fromRoot),
    commands,
    rollout,
    inventories: inventories.map(fromRoot),
    limit,
    arguments: options.arguments ?? [],
    vaultPasswordFile,
    vaultIdentities,
    packageSources,
    containerImages: options.containerImages ?? [],
    names: options.names ?? {},
    mayFail,
  };
  return { provisioner, trees, keys };
}

/** An inventory file has its variables beside it. */
const withVariables = (path: string): readonly string[] =>
  statSync(path, { throwIfNoEntry: false })?.isFile()
    ? [path, join(path, '../group_vars'), join(path, '../host_vars')]
    : [path];
