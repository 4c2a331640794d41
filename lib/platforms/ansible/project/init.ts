import { existsSync } from 'node:fs';
import { dirname, isAbsolute, join, relative, resolve } from 'node:path';
import { parseDocument } from 'yaml';
import { z } from 'zod';
import { UsageError } from '../../../core/errors/errors.ts';
import { suggestion } from '../../../core/text/suggest.ts';
import { smallTextAt } from '../../../core/user-files/mounted-files.ts';
import { isWithin } from '../../../core/user-files/paths.ts';
import { inline } from '../../../model/deployment/line.ts';
import type { OwnOptions, PlatformInit } from '../../../model/deployment/platform.ts';
import { isCollectionPlaybook } from '../controller/options.ts';
import { withOwnAnsible } from '../controller/propose.ts';
import { namingStrayCharacters } from '../controller/stray-characters.ts';
import { proposedDisks } from '../disks/option.ts';
import { proposedPatterns } from '../side-files/propose.ts';
import { inventoryOf } from './answers.ts';
import { ansibleOptions, type ProjectOptions } from './options.ts';
import { findFiles } from './provisioner.ts';
import { readProject } from './read.ts';
import { WORDING } from './wording.ts';

export const ansibleInit: PlatformInit = {
  flags: {
    '-i, --inventory <path>': 'an Ansible inventory (default: that of ansible.cfg)',
    '--set <key=value>': `a setting for a playbook, such as groups=db (${WORDING.page})`,
  },
  owns: (paths, { inventory, set }) =>
    (inventory ?? set) !== undefined ||
    paths.some((one) => isPlaybook(one) || isCollectionPlaybook(one)),
  servicesKey: 'units',
  // Whole machines must boot first.
  blackoutSeconds: 120,
  propose: (paths, flags) => {
    // `bmcs` is set aside: it is common to all platforms, and the topology checks it.
    const { bmcs, ...given } = writtenOptions(paths, flags);
    const own = withOwnAnsible(given, parsed(given));
    const { provisioner } = findFiles(parsed(own));
    const inventory = namingStrayCharacters(provisioner, () => inventoryOf(provisioner));
    const written = { ...own, ...(!('disks' in own) && proposedDisks(inventory)) };
    const options = parsed(written);
    const common = bmcs === undefined ? {} : { bmcs };
    return {
      options: { ...options, ...common },
      project: readProject(options),
      sourceLines: Object.entries({ ...written, ...common }).map(
        ([key, value]) => `${key}: ${inline(value)}`,
      ),
      machineLines: [],
      accept: proposedPatterns(findFiles(options).provisioner, options.image),
    };
  },
};

/** A playbook is a list. It is not parsed, so that Ansible reports the errors of a broken one. */
const isPlaybook = (path: string): boolean =>
  /^\s*(-\s|\[)/.test(smallTextAt(path)?.replaceAll(/^\s*(#|---|%).*/gm, '') ?? '');

const repeated = z.array(z.string()).default([]);

const KEYS = [...Object.keys(ansibleOptions.shape), 'bmcs'].filter(
  (key) => key !== ansibleInit.servicesKey,
);

const HINT = `${WORDING.page} lists the settings. For example: --set groups=db --set 'arguments=[--skip-tags, sysctl]'`;

/** The options as blackstart.yaml will have them. */
export function writtenOptions(paths: readonly string[], flags: OwnOptions): OwnOptions {
  const near = (path: string) =>
    isAbsolute(path) && !isWithin(path, resolve()) ? path : relative('.', resolve(path)) || '.';
  const inventory = repeated.parse(flags['inventory']).map(near);
  const playbooks = paths.map(near);
  const beside = dirname(playbooks[0] ?? '.');
  const isElsewhere =
    !existsSync('ansible.cfg') &&
    (!isWithin(resolve(beside), resolve()) || existsSync(join(beside, 'ansible.cfg')));
  const written: Record<string, unknown> = {
    ...(isElsewhere && { folders: [beside] }),
    ...(playbooks.length > 0 && { playbooks }),
    ...(inventory.length > 0 && { inventory }),
  };
  for (const setting of repeated.parse(flags['set'])) {
    const [key = '', text = ''] = setting.split(/=(.*)/s);
    if (!KEYS.includes(key)) {
      const message = `--set: expected a setting, found '${key}'; ${suggestion(key, KEYS)}`;
      throw new UsageError(message, { hint: HINT });
    }
    const value = /^[[{]/.test(text) ? collectionIn(key, text) : text;
    // Keep the current folder first, because Ansible runs in the first one. Only an explicit list may replace it.
    if (key === 'folders' && /^[/~]/.test(text)) written[key] ??= ['.'];
    const isNextStage = key === 'command' && key in written;
    written[key] = isList(key) || isNextStage ? [written[key] ?? [], value].flat() : value;
  }
  return written;
}

const isList = (key: string): boolean =>
  ansibleOptions
    .safeParse({ [key]: '' })
    .error?.issues.some((issue) => 'expected' in issue && issue.expected === 'array') === true;

function collectionIn(key: string, text: string): unknown {
  const document = parseDocument(text, { schema: 'failsafe', prettyErrors: false });
  const [error] = document.errors;
  if (error === undefined) return document.toJS();
  throw new UsageError(`--set ${key}: expected YAML: ${error.message}`, { hint: HINT });
}

function parsed(written: OwnOptions): ProjectOptions {
  const { data, error } = ansibleOptions.safeParse(written);
  if (data !== undefined) return data;
  const problems = error.issues.map(({ path, message }) => `${String(path[0])}: ${message}`);
  throw new UsageError(`init: ${problems.join('; ')}`, { hint: HINT });
}
