// The files and settings of every container that runs the user's Ansible, whether it reads the project or provisions
// it.
import { globSync, readFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { join, posix, relative } from 'node:path';
import type Docker from 'dockerode';
import type { Pack } from 'tar-stream';
import { isWithin } from '../../../core/user-files/paths.ts';
import { CA_BUNDLE } from '../../docker/images/build-network.ts';
import type { Provisioner } from '../plan.ts';
import { addFiles } from '../project/copy.ts';
import { addVaultFiles, vaultVariables } from '../project/vault.ts';

/** The folder that the programs share with Blackstart. */
export const OWN = '/run/blackstart';
export const PROJECT = '/project';
export const PROGRAMS = '/opt/blackstart';
/** The virtual environment with the user's requirements. */
export const VIRTUAL_ENV = '/opt/controller';

/** The path of a project's file in the container. */
export const inProject = (path: string): string => posix.join(PROJECT, path);

/** The paths of the playbooks in the container. A collection's playbook keeps its name. */
export const playbookArguments = ({ playbooks, files }: Provisioner): readonly string[] =>
  playbooks.map((one) => (files.includes(one) ? inProject(one) : one));

/** The shell command for a module of programs/blackstart_hook. No file or variable of the project affects it. */
export const program = (module: string): string =>
  `python3 -I -c 'import sys; sys.path.append("${PROGRAMS}"); import blackstart_hook.${module}'`;

/** These variables override ansible.cfg, so that logins need no password and the log always has the same format. */
const SETTINGS = {
  ANSIBLE_SSH_PASSWORD_MECHANISM: 'disable',
  ANSIBLE_SSH_EXECUTABLE: 'ssh',
  ANSIBLE_PIPELINING: 'true',
  ANSIBLE_TIMEOUT: '60',
  ANSIBLE_STDOUT_CALLBACK: 'default',
  ANSIBLE_CALLBACK_RESULT_FORMAT: 'json',
  ANSIBLE_FORCE_COLOR: 'false',
  // The user's cache has the facts of the real hosts.
  ANSIBLE_CACHE_PLUGIN_CONNECTION: '/var/cache/ansible-facts',
  // Docker mounts /etc/hosts, so a task cannot replace it. Modules on the machines do not get this variable.
  ANSIBLE_UNSAFE_WRITES: 'true',
  SSL_CERT_FILE: CA_BUNDLE,
  REQUESTS_CA_BUNDLE: CA_BUNDLE,
  USER: 'root',
  HOME: '/root',
};

/** A container that waits as root. An image may have no init, so its shell collects the orphans. */
export function containerOptions(
  provisioner: Provisioner,
  image: Docker.ImageInspectInfo,
  lifeSeconds: number = Number.POSITIVE_INFINITY,
): Docker.ContainerCreateOptions {
  const { environment, inventories } = provisioner;
  const folder = inProject(provisioner.workingFolder);
  const joined = (name: string, last: string): string =>
    [environment[name], variableOf(image, name), last].filter(Boolean).join(':');
  const variables = {
    LANG: 'C.UTF-8',
    ...environment,
    ...SETTINGS,
    PWD: folder,
    PATH: joined('PATH', '/usr/local/bin:/usr/bin:/bin'),
    PYTHONPATH: joined('PYTHONPATH', PROGRAMS),
    ...(inventories.length > 0 && { ANSIBLE_INVENTORY: inventories.map(inProject).join() }),
    ...vaultVariables(provisioner, OWN),
  };
  return {
    Image: image.Id,
    User: '0:0',
    Entrypoint: ['sh', '-c', `sleep ${Math.min(lifeSeconds, 2 ** 30)} & wait`],
    Healthcheck: { Test: ['NONE'] },
    WorkingDir: folder,
    Env: Object.entries(variables).map((entry) => entry.join('=')),
  };
}

const variableOf = ({ Config: config }: Docker.ImageInspectInfo, name: string) =>
  config.Env?.find((entry) => entry.startsWith(`${name}=`))?.slice(name.length + 1);

/** Adds the project, the vault passwords and the programs. `settings` are more of those that the programs read. */
export function addContents(
  archive: Pack,
  provisioner: Provisioner,
  { image, ...settings }: { readonly image: Docker.ImageInspectInfo; [key: string]: unknown },
): void {
  const { commands, groups, limit, controller, workingFolder } = provisioner;
  const virtualEnv = controller && 'requirements' in controller && controller.virtualEnv;
  addFiles(archive, provisioner, PROJECT);
  addVaultFiles(archive, provisioner, OWN);
  addPrograms(archive, {
    ...settings,
    workingFolder: inProject(workingFolder),
    groups,
    // Only commands need the limit here. A playbook gets it as an argument.
    limit: commands.length > 0 ? limit : undefined,
    links: [
      ...linksOf(provisioner),
      ...(virtualEnv
        ? [
            [
              posix.resolve(inProject(workingFolder), virtualEnv.replace(/^~/, '/root')),
              VIRTUAL_ENV,
            ],
          ]
        : []),
    ],
    imageUser: image.Config.User?.split(':')[0] ?? '',
    imageHome: variableOf(image, 'HOME'),
  });
}

/** Symbolic links to the copy: from the project's paths on this host, and from /root for paths in the user's home. */
export function linksOf({ root, aliases }: Provisioner): readonly (readonly string[])[] {
  const home = homedir();
  return [[root, '.'] as const, ...Object.entries(aliases)].flatMap(([path, name]) => [
    [path, inProject(name)],
    ...(isWithin(path, home) ? [[join('/root', relative(home, path)), inProject(name)]] : []),
    ...(isWithin(home, path) ? [['/root', inProject(join(name, relative(path, home)))]] : []),
  ]);
}

export function addPrograms(archive: Pack, settings: object): void {
  for (const [name, text] of programFiles())
    archive.entry({ name: `${PROGRAMS}/${name}`, mode: 0o755 }, text);
  archive.entry({ name: `${OWN}/settings.json`, mode: 0o600 }, JSON.stringify(settings));
}

export function programFiles(): readonly (readonly [name: string, text: string])[] {
  const cwd = join(import.meta.dirname, 'programs');
  return globSync(['bin/*', '**/*.py'], { cwd })
    .toSorted()
    .map((name) => [name, readFileSync(join(cwd, name), 'utf8')]);
}
