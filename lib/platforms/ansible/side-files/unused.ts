// Only a run shows which files Ansible reads. These rules decide whether that run is needed, so a file that might be
// used counts as used.
import { basename, join, relative } from 'node:path';
import { parseDocument } from 'yaml';
import { namesFile } from '../../../core/user-files/file-patterns.ts';
import { contentsDigest, textOf } from '../../../core/user-files/mounted-files.ts';
import { foldersAbove, isWithin } from '../../../core/user-files/paths.ts';
import { changedKeys } from '../../../model/deployment/changed-keys.ts';
import type { SideFiles } from '../../../model/deployment/versions.ts';
import { nearName } from '../changes/usage.ts';
import type { Provisioner } from '../plan.ts';
import { copiedFiles } from '../project/copy.ts';
import { sourceOf } from '../project/layout.ts';
import type { ProjectPlan } from '../project/read.ts';
import { checkpoints } from '../stages/checkpoint.ts';
import { GALAXY_INFO, INERT_PATTERNS, ROLE_META, SIDE_PATTERNS } from './kinds.ts';

export const sideFiles: SideFiles<
  Pick<ProjectPlan, 'provisioner' | 'clientFolders' | 'inventory'>
> = {
  unused: ({ provisioner, clientFolders, inventory }, { patterns, texts }) => {
    const near = (name: string) => relative(provisioner.workingFolder, name);
    const all = [...SIDE_PATTERNS, ...patterns];
    const offered = provisioner.files.filter(
      (name) =>
        all.some((pattern) => namesFile(pattern, near(name))) &&
        !isFoundByAnsible(name, provisioner) &&
        !clientFolders.values().some((folder) => isWithin(sourceOf(provisioner, name), folder)),
    );
    const read = readByTasks(provisioner, offered);
    // Ansible has decrypted and templated these.
    const values = [
      ...inventory.hosts.flatMap(({ variables }) => Object.entries(variables)),
      ...inventory.replaced,
    ].map(([, value]) => value);
    return unnamedAmong(
      offered.filter((name) => !read.has(name)),
      provisioner,
      [...texts, ...values],
    ).map(near);
  },
  unusedSetting: (path, before, after) => {
    if (!ROLE_META.test(path)) return undefined;
    const [old, now] = [parseDocument(before), parseDocument(after)];
    if (old.errors.length + now.errors.length > 0) return undefined;
    const keys = changedKeys(old.toJS(), now.toJS(), 1);
    return keys.every(({ path: [key] }) => key === GALAXY_INFO) ? GALAXY_INFO : undefined;
  },
};

const SEARCHED =
  /^(tasks|handlers|templates|files|vars|defaults|meta|(group|host)_vars|library|module_utils|\w*plugins|ansible\.cfg)$/;

/** Whether the options give a file to Ansible, or it lies where Ansible searches. The tests of a role have such folders too. */
export function isFoundByAnsible(name: string, provisioner: Provisioner): boolean {
  const given = givenPaths(provisioner);
  if (given.some((path) => isWithin(name, path))) return true;
  const isAside = (folder: string): boolean =>
    SIDE_PATTERNS.includes(`${basename(folder)}/`) &&
    !/(^|\/)roles\/[^/]+$/.test(folder) &&
    ![provisioner.workingFolder, ...given].some((path) => isWithin(path, folder));
  const first = wayTo(name).find((path) => SEARCHED.test(basename(path)) || isAside(path));
  return first !== undefined && !isAside(first);
}

const givenPaths = ({ playbooks, inventories, controller }: Provisioner): readonly string[] => [
  ...playbooks,
  ...inventories,
  ...(controller && 'sources' in controller ? controller.sources : []),
];

const wayTo = (name: string): readonly string[] => [...foldersAbove([name]), name];

/** A task that takes the whole folder of the project or of a role. */
const WHOLE_FOLDER =
  /(\bsrc[:=] *["']?\.\.?|\b(playbook_dir|inventory_dir|role_path)( *\| *\w+)* *(\}\}|\)))(\/\.\.?)*(\/\*?)?(["'\s,}]|$)/;

/** A task that runs a program on the controller, or that takes files from a folder which only a run can name. */
const FINDS_FILES =
  /\blocal_action\b|\bdelegate_to:.*(localhost|127\.0\.0\.1)|connection[:=] *["']?local|\bhosts:.*localhost|(\bwith_|\(\s*["'])[\w.]*?(pipe|lines|fileglob|filetree)\b/;
const OWN_PLUGIN = /(^|\/)((action|lookup|vars)_plugins|plugins\/(action|lookup|vars))\//;

const hasPrograms = ({ commands, rollout, upgrade, files }: Provisioner): boolean =>
  commands.length > 0 ||
  (rollout ?? upgrade) !== undefined ||
  files.some((name) => OWN_PLUGIN.test(name) && !name.includes('ansible_collections/'));

const isInert = (name: string): boolean => INERT_PATTERNS.some((one) => namesFile(one, name));

/**
 * The offered files that no other file names, directly or through another offered file. A program on the controller can
 * find a file without naming it. If the project runs one, only inert files are returned.
 */
function unnamedAmong(
  offered: readonly string[],
  provisioner: Provisioner,
  texts: readonly string[],
): readonly string[] {
  const { files, commands, rollout = '', upgrade = '', environment, workingFolder } = provisioner;
  const unused = new Set(offered);
  let used = files.filter((name) => !unused.has(name));
  const mixed = new Set(foldersAbove(used));
  // Folders that only give the project its structure. Naming a role, for example, does not name each of its files.
  const structure = new Set(
    foldersAbove([
      join(workingFolder, 'ansible.cfg'),
      ...givenPaths(provisioner),
      ...[...mixed].filter((folder) => /(^|\/)(tasks|meta|defaults)$/.test(folder)),
    ]),
  );
  // The names of which any path to the file must contain one. They end at the file, or at a folder with only offered
  // files.
  const namesFor = (name: string): readonly string[] => {
    const way = wayTo(name).filter((path) => !structure.has(path));
    return way.slice(0, way.findIndex((path) => !mixed.has(path)) + 1).map((one) => basename(one));
  };
  const given = [
    ...texts,
    ...commands,
    rollout,
    upgrade,
    ...provisioner.arguments,
    ...Object.values(environment),
  ];
  do {
    const own = used.filter((name) => !/ansible_collections\/.*\.(py|json)$/.test(name));
    const text = copiedFiles({ ...provisioner, files: own })
      .map(([, file]) => withoutProse(textOf(file) ?? ''))
      .concat(given)
      .join('\n');
    if (WHOLE_FOLDER.test(text)) return [];
    const isNamed = namesIn(text);
    const isOpen = hasPrograms(provisioner) || FINDS_FILES.test(text);
    // `{{ folder }}/name` counts too, because a fact may supply the folder.
    const mayBeFound = (name: string) => isOpen || text.includes(`}}/${basename(name)}`);
    used = [...unused].filter(
      (name) => namesFor(name).some(isNamed) || (!isInert(name) && mayBeFound(name)),
    );
    for (const name of used) unused.delete(name);
  } while (used.length > 0);
  return [...unused];
}

/** Leaves out comments, titles and links, unless they have an expression. */
const withoutProse = (text: string): string =>
  text.replaceAll(/^[ \t]*(#|- name: \w+ )[^{\n]*$|https?:\/\/[^\s{,]+/gm, '');

/** Whether a text has the name of a file or a folder. A variable or a `*` stands for any part of a name. */
function namesIn(text: string): (name: string) => boolean {
  const open = text.replaceAll(/\{\{[^{}\n]*\}\}|\$\{?\w+\}?|["'](?=\.\w)/g, '*');
  const words = new Set(`${text} ${open}`.match(/[\w.*-]+/g));
  if (words.has('make') || words.has('community.general.make')) words.add('Makefile');
  const globs = [...words].filter((word) => word.includes('*') && /\w\w/.test(word));
  return (name) =>
    words.has(name) ||
    (/[^\w.-]/.test(name) && text.includes(name)) ||
    globs.some((glob) => namesFile(glob, name));
}

/**
 * The `offered` files that a task has read in a cached provisioning of this project. A cached provisioning counts if it
 * differs only in the offered files.
 */
function readByTasks(provisioner: Provisioner, offered: readonly string[]): ReadonlySet<string> {
  const aside = new Set(offered);
  const others = copiedFiles(provisioner).filter(([name]) => !aside.has(name));
  const marks = new Set(
    checkpoints(process.env)
      .filter(({ files }) => {
        const digests = new Map(files);
        return others.every(([name, file]) => digests.get(name) === contentsDigest(file));
      })
      .flatMap(({ stages }) => stages.flatMap((one) => one.marks)),
  );
  return new Set(
    offered.filter((name) =>
      ['ran', 'handled', 'skipped', 'parsed'].some((use) =>
        marks.has(`${use} ${nearName(provisioner, name)}`),
      ),
    ),
  );
}
