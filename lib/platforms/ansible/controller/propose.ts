// Proposes the settings that `init` takes from the operator's shell, so that Ansible finds the same things in its
// container as on this host.
import { existsSync, globSync, statSync, writeFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { dirname, join, relative, resolve } from 'node:path';
import { distinct } from '../../../core/lists.ts';
import { isSecretName } from '../../../core/text/masker.ts';
import { smallTextAt } from '../../../core/user-files/mounted-files.ts';
import { isWithin } from '../../../core/user-files/paths.ts';
import type { OwnOptions } from '../../../model/deployment/platform.ts';
import { configFile, configPaths, GLOBAL_CONFIGS, pathFrom } from '../project/config.ts';
import type { ProjectOptions } from '../project/options.ts';
import { environmentOf, settingsOfShell } from './environment.ts';
import { freeze, indexOptions } from './freeze.ts';

export const REQUIREMENTS = 'blackstart-requirements.txt';

/** Returns the written options with those of the shell. It writes the file of requirements, unless that exists. */
export function withOwnAnsible(written: OwnOptions, options: ProjectOptions): OwnOptions {
  const { folders, controller, environment: listed = [] } = options;
  const [folder = '.'] = folders;
  const commands = [options.command ?? [], options.rollout ?? [], options.upgrade ?? []]
    .flat()
    .join('\n');
  const wrappers = controller?.image ? [] : wrappersOf(commands);
  const text = [commands, ...wrappers.map(codeOf), ...(options.arguments ?? [])].join('\n');
  const environment = [...listed, ...variablesFor(text, listed)];
  const values = environmentOf(environment);
  const named = pathsIn([text, ...Object.values(values)].join('\n'), folder);
  const namedEnv = named.map(virtualEnvAround).find(Boolean);
  const virtualEnv = namedEnv ?? process.env['VIRTUAL_ENV'];
  const own = controller ?? (virtualEnv ? controllerFor(virtualEnv, folder) : undefined);
  const globals = GLOBAL_CONFIGS.map((path) => pathFrom(folder, path));
  const config = configFile([folder, ...globals], values['ANSIBLE_CONFIG']);
  const more = [
    ...wrappers,
    ...named.filter((path) => virtualEnvAround(path) === undefined && isOfAnsible(path)),
    ...(own?.image ? [] : [config, ...configPaths(config, folder).elsewhere]),
    // The built-in Ansible and an execution environment have collections of their own.
    ...(own?.requirements ? INSTALLED.map((path) => pathFrom(folder, path)) : []),
  ].filter((path) => existsSync(path) && !isWithin(folder, path));
  const added = distinct(more).filter(
    (path) =>
      !folders.includes(path) &&
      ![...folders, ...more].some((other) => other !== path && isWithin(path, other)),
  );
  const place = namedEnv && (isWithin(namedEnv, folder) ? relative(folder, namedEnv) : namedEnv);
  return {
    ...written,
    ...(own && {
      controller: {
        ...own,
        ...(own.requirements && place && { virtualEnv: own.virtualEnv ?? place }),
      },
    }),
    ...(added.length > 0 && { folders: [written['folders'] ?? '.', added.map(fromHome)].flat() }),
    ...(environment.length > 0 && { environment }),
  };
}

/** Where ansible-galaxy installs by default. */
const INSTALLED = ['~/.ansible/collections', '~/.ansible/roles'];

/** The scripts of this host that a command starts and that start Ansible, with the files beside them that they name. */
function wrappersOf(commands: string): readonly string[] {
  const folders = (process.env['PATH'] ?? '').split(':').filter((one) => one.startsWith('/'));
  return [...commands.matchAll(/(?:^|[;&|])\s*(?:\w+=\S* +)*([\w./-]+)/gm)]
    .flatMap(([, word = '']) =>
      word.includes('/')
        ? resolve(word)
        : (folders.map((one) => join(one, word)).find((one) => existsSync(one)) ?? []),
    )
    .filter((path) => /^#!.*sh\b[\s\S]*ansible/.test(smallTextAt(path) ?? ''))
    .filter(
      (path) => virtualEnvAround(path) === undefined && !/^(\/usr)?\/s?bin\/|\/shims\//.test(path),
    )
    .flatMap((path) => [
      path,
      ...pathsIn(codeOf(path), '.').filter((one) => dirname(one) === dirname(path) && codeOf(one)),
    ]);
}

const codeOf = (script: string): string => smallTextAt(script)?.replaceAll(/^\s*#.*/gm, '') ?? '';

const OF_THIS_HOST =
  /^(PATH|HOME|PWD|OLDPWD|USER|SHELL|TERM|LANG|TMPDIR|VIRTUAL_ENV|(LC|SSH|XDG|ANSIBLE)_\w+)$/;

/**
 * The variables to pass on: Ansible's settings, and those that the command and its scripts use. Secrets are left out,
 * unless the user lists them.
 */
function variablesFor(text: string, listed: readonly string[]): readonly string[] {
  const used = (text.match(/(?<=\$\{?)[A-Z]\w+/g) ?? []).filter((name) => !OF_THIS_HOST.test(name));
  return distinct([...settingsOfShell(), ...used])
    .filter((name) => name in process.env && !isSecretName(name))
    .filter((name) => !listed.some((entry) => entry.split('=')[0] === name))
    .map((name) =>
      /^[\w/.,:~-]*$/.test(process.env[name] ?? '') ? `${name}=${process.env[name]}` : name,
    );
}

const pathsIn = (text: string, folder: string): readonly string[] =>
  (text.match(/(?<=^|[\s"'=:,@]|:-)(~|\$HOME|[\w.][\w.-]*)?(\/[\w.-]+)+/g) ?? [])
    .map((path) => pathFrom(folder, path))
    .filter((path) => existsSync(path));

function virtualEnvAround(path: string): string | undefined {
  if (existsSync(join(path, 'pyvenv.cfg'))) return path;
  return path === '/' ? undefined : virtualEnvAround(dirname(path));
}

/** Whether a path that a script names is an input of Ansible. Scripts also name folders such as /tmp and /usr/bin. */
function isOfAnsible(path: string): boolean {
  if (!statSync(path).isDirectory())
    return (
      /\.(ya?ml|ini|cfg)$|inventory/.test(path) ||
      (/^\[[\w:-]+\]$/m.test(codeOf(path)) && !path.includes('/.'))
    );
  const signs = ['*.{yml,yaml}', '{ansible_collections,roles,group_vars}', '*/tasks'];
  return dirname(path) !== '/' && path !== homedir() && globSync(signs, { cwd: path }).length > 0;
}

function controllerFor(virtualEnv: string, folder: string): ProjectOptions['controller'] {
  const { requirements, python } = freeze(virtualEnv);
  if (requirements.every((one) => /^(setuptools|wheel)==/.test(one))) return undefined;
  const file = join(folder, REQUIREMENTS);
  const lines = [...indexOptions(virtualEnv), ...requirements];
  if (existsSync(file))
    console.log(`kept ${REQUIREMENTS}; remove it to get those of ${virtualEnv}`);
  else {
    writeFileSync(file, `${lines.join('\n')}\n`);
    console.log(`wrote ${REQUIREMENTS}, with the packages of ${virtualEnv}`);
  }
  return { requirements: REQUIREMENTS, ...(python && { python }) };
}

const fromHome = (path: string): string =>
  isWithin(path, homedir()) ? `~/${relative(homedir(), path)}` : path;
