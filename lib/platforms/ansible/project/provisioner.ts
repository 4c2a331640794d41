import { existsSync, statSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { UsageError } from '../../../core/errors/errors.ts';
import { inCopy, readingCopy } from '../../../model/deployment/copy-of.ts';
import { credentialText } from '../../../model/deployment/project.ts';
import { environmentOf } from '../controller/environment.ts';
import { isCollectionPlaybook } from '../controller/options.ts';
import { requirementSources } from '../controller/requirements.ts';
import type { Provisioner } from '../plan.ts';
import { type ConfigPaths, configFile, configPaths, pathFrom } from './config.ts';
import type { ProjectFiles } from './files.ts';
import { layoutOf } from './layout.ts';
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
  const { rollout, upgrade, groups, limit, packageSources = [], mayFail = [] } = options;
  const commands = [options.command ?? []].flat();
  const absolute = (paths: readonly string[] = []) => paths.map((path) => resolve(path));
  const [folder = '', ...more] = absolute(options.folders);
  const { playbooks = [] } = options;
  const playbookFiles = absolute(playbooks.filter((one) => !isCollectionPlaybook(one)));
  const inventories = absolute(options.inventory);
  const hint = `${WORDING.page} describes the settings.`;
  if (playbooks.length > 0 === commands.length > 0) {
    const found = commands.length === 0 ? 'neither' : 'both';
    throw new UsageError(`expected playbooks or a command, found ${found}`, { hint });
  }
  if (statSync(folder, { throwIfNoEntry: false })?.isDirectory() !== true)
    throw new UsageError(`expected a folder as the first of folders, found '${folder}'`, { hint });
  const [copy, original] = options.copyOf ?? [];
  const copyOf = copy && original ? ([copy, original] as const) : readingCopy.getStore();
  const own = (path: string) => inCopy(path, copyOf);
  const environment = environmentOf(options.environment);
  const configuration = own(configFile([folder, ...more], environment['ANSIBLE_CONFIG']));
  const config = configPaths(configuration, folder);
  const { passwordFiles, ...vault } = findVault(config, [
    options.vaultPasswordFile && pathFrom(folder, options.vaultPasswordFile),
    environment[PASSWORD_FILE] && pathFrom(folder, environment[PASSWORD_FILE]),
    process.env[PASSWORD_FILE] && pathFrom('.', process.env[PASSWORD_FILE]),
  ]);
  const { requirements } = options.controller ?? {};
  const sources = requirements
    ? requirementSources(own(pathFrom(folder, requirements)), folder, own)
    : [];
  const { nameOf, trees, keys, ...layout } = layoutOf({
    workingFolder: folder,
    folders: more,
    used: [
      configuration,
      ...sources,
      ...playbookFiles.flatMap((path) => [path, dirname(path)]),
      ...[...inventories, ...config.used].flatMap(withVariables),
    ],
    leftOut: [
      ...passwordFiles,
      ...config.leftOut,
      ...sshKeys.map((path) => pathFrom(folder, path)),
    ],
    copyOf,
  });
  const provisioner: Provisioner = {
    ...layout,
    ...vault,
    controller: controllerOf(options, sources.map(nameOf)),
    environment,
    fixedVariables: (options.environment ?? []).flatMap((one) => /^[^=]*(?==)/.exec(one) ?? []),
    workingFolder: nameOf(folder),
    playbooks: playbooks.map((one) => (isCollectionPlaybook(one) ? one : nameOf(resolve(one)))),
    commands,
    rollout,
    upgrade,
    inventories: inventories.map(nameOf),
    groups,
    limit,
    arguments: options.arguments ?? [],
    packageSources,
    containerImages: options.containerImages ?? [],
    names: options.names ?? {},
    mayFail,
  };
  return { provisioner, trees, keys };
}

const PASSWORD_FILE = 'ANSIBLE_VAULT_PASSWORD_FILE';

/** `passwordFiles` has also those that Ansible does not get. */
function findVault(
  config: ConfigPaths,
  named: readonly (string | undefined)[],
): Pick<Provisioner, 'vaultPasswordFile' | 'vaultIdentities'> & { passwordFiles: string[] } {
  const single = [...named, config.vaultPasswordFile].flatMap((path) => path || []);
  const [vaultPasswordFile] = single;
  const listed = config.vaultIdentities.map(({ file }) => file);
  // Ansible ignores a missing identity if it has another password.
  const vaultIdentities = config.vaultIdentities.filter(({ file }) => existsSync(file));
  const given = vaultFiles({ vaultPasswordFile, vaultIdentities });
  for (const file of given.length > 0 ? given : listed) credentialText(file, WORDING);
  return { vaultPasswordFile, vaultIdentities, passwordFiles: [...single, ...listed] };
}

function controllerOf(
  { controller: { image, ...built } = {} }: ProjectOptions,
  sources: readonly string[],
): Provisioner['controller'] {
  const [requirements] = sources;
  if (requirements !== undefined) return { ...built, requirements, sources };
  return image === undefined ? undefined : { image };
}

/** An inventory file has its variables beside it. */
const withVariables = (path: string): readonly string[] =>
  statSync(path, { throwIfNoEntry: false })?.isFile()
    ? [path, join(path, '../group_vars'), join(path, '../host_vars')]
    : [path];
