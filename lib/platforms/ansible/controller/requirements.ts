import { existsSync } from 'node:fs';
import { dirname } from 'node:path';
import { UsageError } from '../../../core/errors/errors.ts';
import { smallTextAt } from '../../../core/user-files/mounted-files.ts';
import { pathFrom } from '../project/config.ts';

const OPTION = /(?:^|\s)(-[rcf]|--(?:requirement|constraint|find-links))[ =]*["']?([^\s"']+)/g;
const LOCAL = /^(?:(?:-e|--editable)[ =]*|[\w.,[\]-]+ *@ *)?([^\s;[]+)/;

/**
 * A requirements file, and the files and folders that it names. pip cannot be asked, because they decide what it gets.
 *
 * @param own gives this version's file for a path
 * @throws UsageError if the file does not exist
 */
export function requirementSources(
  file: string,
  workingFolder: string,
  own: (path: string) => string,
): readonly string[] {
  if (!existsSync(file)) {
    throw new UsageError(`controller: expected a file of requirements, found none at ${file}`, {
      hint: `The path is relative to the folder in which Ansible runs. See ${PAGE}.`,
    });
  }
  const [lists, others] = [new Set([file]), new Set<string>()];
  const find = (text: string, ...folders: string[]): readonly string[] =>
    folders.map((folder) => own(pathFrom(folder, pathIn(text)))).filter((one) => existsSync(one));
  for (const list of lists) {
    for (const line of (smallTextAt(list) ?? '').replaceAll(/(^|\s)#.*|\\\n/g, '$1').split('\n')) {
      for (const [, option = '', text = ''] of line.matchAll(OPTION)) {
        const [path] = find(text, dirname(list), workingFolder);
        if (path !== undefined) (/^-+f/.test(option) ? others : lists).add(path);
      }
      const text = LOCAL.exec(line.trim())?.[1] ?? '';
      const isPath = /^\.|\/|\.(whl|zip|gz)$/.test(text) || /^\s*-+e/.test(line);
      for (const path of isPath ? find(text, workingFolder) : []) others.add(path);
    }
  }
  return [...lists, ...others];
}

function pathIn(text: string): string {
  const path = /^(?:git\+)?file:(?:\/\/)?([^@#]+)/.exec(text)?.[1];
  return path === undefined ? text : decodeURI(path);
}

export const PAGE = 'docs/reference/ansible.md';

const SETTING = `\`controller: { requirements: requirements.txt }\`, or name an execution environment (${PAGE}).`;

/** What to do if an error comes from a difference between the controller and the operator's host. */
export function controllerRemedy(error: string): string | undefined {
  if (error.includes('is outside the limit)'))
    return 'A host outside `limit` has no machine. Add it to `limit`, or use `groups` instead, which hides the other hosts from Ansible.';
  if (/No (filter|test) named '\w+'|No module named|Could not load "\w+"/.test(error))
    return `If a plugin needs a Python library, list it in ${SETTING}`;
  if (/Conditionals? (result|expressions?|must)\b|ALLOW_BROKEN_CONDITIONALS/i.test(error))
    return `From core 2.19 on, a condition must be a boolean. Set allow_broken_conditionals in ansible.cfg, or pin your ansible-core in ${SETTING}`;
  if (/requires (a minimum of )?Python|future feature annotations|Ansible version/i.test(error))
    return `Pin the ansible-core that fits your playbook and the Python of your hosts in ${SETTING}`;
  return undefined;
}
