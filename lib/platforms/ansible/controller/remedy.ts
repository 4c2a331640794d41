export const PAGE = 'docs/ansible-controller.md';

const SETTING = `\`controller: { requirements: requirements.txt }\`, or name an execution environment (${PAGE}).`;

/** What to do if an error comes from a difference between the controller and the operator's host. */
export function controllerRemedy(error: string): string | undefined {
  if (error.includes('is outside the limit)'))
    return 'A host outside `limit` has no machine. Add it to `limit`, or use an inventory without it.';
  if (/No (filter|test) named '\w+'|No module named|Could not load "\w+"/.test(error))
    return `If a plugin needs a Python library, list it in ${SETTING}`;
  if (/Conditionals? (result|expressions?|must)\b|ALLOW_BROKEN_CONDITIONALS/i.test(error))
    return `From core 2.19 on, a condition must be a boolean. Set allow_broken_conditionals in ansible.cfg, or pin your ansible-core in ${SETTING}`;
  if (/requires (a minimum of )?Python|future feature annotations|Ansible version/i.test(error))
    return `Pin the ansible-core that fits your playbook and the Python of your hosts in ${SETTING}`;
  return undefined;
}
