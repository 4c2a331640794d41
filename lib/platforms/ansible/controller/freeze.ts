// Lists the packages of a virtual environment as `pip freeze` does. The environment may have no pip, and Blackstart
// runs none of its programs on this host.
import { existsSync, globSync, readFileSync } from 'node:fs';
import { basename, dirname, join, relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseEnv } from 'node:util';
import { z } from 'zod';
import { isOlder } from '../../../core/text/versions.ts';
import { smallTextAt } from '../../../core/user-files/mounted-files.ts';
import { isWithin } from '../../../core/user-files/paths.ts';
import { pathFrom } from '../project/config.ts';

export interface Frozen {
  readonly requirements: readonly string[];
  /** The version of its Python, if it has Ansible. */
  readonly python: string | undefined;
}

export function freeze(virtualEnv: string): Frozen {
  const found = (pattern: string) =>
    globSync(`lib/python3.*/site-packages/${pattern}`, { cwd: virtualEnv })
      .toSorted()
      .map((path) => join(virtualEnv, path));
  const developed = found('*.egg-link').map(
    (link) => `-e ${near(readFileSync(link, 'utf8').split('\n')[0] ?? '')}`,
  );
  const installed = found('{*.dist-info/METADATA,*.egg-info/PKG-INFO}').flatMap(requirementOf);
  const python = /python(3\.\d+)\/site-packages/.exec(found('ansible_core-*').join())?.[1];
  const bundled = python === undefined ? [] : bundledWith(virtualEnv, python);
  return {
    requirements: [...installed.filter((one) => !bundled.includes(one)), ...developed],
    python,
  };
}

/** Up to 3.11, each virtual environment gets setuptools from Python itself. The sources of pip may lack that version. */
function bundledWith(virtualEnv: string, python: string): readonly string[] {
  const { home } = parseEnv(smallTextAt(join(virtualEnv, 'pyvenv.cfg')) ?? '');
  if (home === undefined || !isOlder(python, '3.12')) return [];
  const wheels = `{lib*/python${python}/ensurepip/_bundled,share/python*-wheels}/setuptools-*`;
  return globSync(wheels, { cwd: dirname(home) }).map((path) =>
    basename(path).split('-', 2).join('=='),
  );
}

/** The lines for the places from which its pip installs. A URL with a password stays out of the project. */
export function indexOptions(virtualEnv: string): readonly string[] {
  const config = ['pip.conf', '~/.config/pip/pip.conf', '~/.pip/pip.conf', '/etc/pip.conf']
    .map((path) => smallTextAt(pathFrom(virtualEnv, path)) ?? '')
    .join('\n');
  const valuesOf = (name: string): readonly string[] => {
    const setting = new RegExp(`^${name.replaceAll('-', '[-_]')} *[=:](.*(?:\n[ \t].*)*)`, 'm');
    const ofShell = process.env[`PIP_${name.toUpperCase().replaceAll('-', '_')}`];
    return (ofShell ?? setting.exec(config)?.[1])?.match(/\S+/g) ?? [];
  };
  const linesOf = (name: string) =>
    valuesOf(name).flatMap((value) => (value.includes('@') ? [] : `--${name} ${value}`));
  const indexes = /^(1|yes|true|on)$/i.test(valuesOf('no-index').join())
    ? ['--no-index']
    : ['index-url', 'extra-index-url', 'trusted-host'].flatMap(linesOf);
  return [...indexes, ...linesOf('find-links')];
}

/** Of PEP 610. */
const directUrl = z.object({
  url: z.string(),
  subdirectory: z.string().optional(),
  vcs_info: z.object({ vcs: z.string(), commit_id: z.string() }).optional(),
  dir_info: z.object({ editable: z.boolean().optional() }).optional(),
});

function requirementOf(metadata: string): readonly string[] {
  const text = readFileSync(metadata, 'utf8');
  const [name, version] = [/^Name: (\S+)/m, /^Version: (\S+)/m].map((one) => one.exec(text)?.[1]);
  if (name === undefined || name === 'pip') return [];
  const pinned = [`${name}==${version}`];
  const origin = smallTextAt(join(dirname(metadata), 'direct_url.json'));
  if (origin === undefined) return pinned;
  const {
    url,
    subdirectory,
    vcs_info: vcs,
    dir_info: folder,
  } = directUrl.parse(JSON.parse(origin));
  const path = url.startsWith('file:') ? fileURLToPath(url) : undefined;
  if (path !== undefined && !existsSync(path)) return pinned;
  const part = subdirectory ? `#subdirectory=${subdirectory}` : '';
  if (vcs) return [`${name} @ ${vcs.vcs}+${url}@${vcs.commit_id}${part}`];
  const place = path === undefined || part || /\s/.test(path) ? url + part : near(path);
  if (folder?.editable) return [`-e ${place}`];
  return [place.includes('://') ? `${name} @ ${place}` : place];
}

const near = (path: string): string =>
  isWithin(path, process.cwd()) ? `./${relative('.', path)}` : path;
