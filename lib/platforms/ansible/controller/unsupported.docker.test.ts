import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { temporaryFolder } from '../../../core/testing/temporary-folder.ts';
import { readProject } from '../project/read.ts';

vi.setConfig({ testTimeout: 900_000 });
beforeEach(() => void vi.stubEnv('XDG_CACHE_HOME', temporaryFolder()));
afterEach(() => void vi.unstubAllEnvs());

/** The command starts another Ansible than the one in PATH. */
function readWith(form: string) {
  const folder = temporaryFolder({
    'other.py': readFileSync(join(import.meta.dirname, 'testing/other-ansible.py'), 'utf8'),
    'site.yml': '- { hosts: all, gather_facts: false, vars: { word: hello } }',
  });
  const command = `python3 other.py ${form} && PYTHONPATH=/tmp/other ansible-playbook -i m1, site.yml`;
  return readProject({ folders: [folder], command });
}

test('the hook passes its trial with results in the form of core 2.21', () => {
  expect(readWith('2.21').variable('word', [])).toBe('hello');
});

test.for([
  ['breaks', 'removed', /report a task \(.*has no attribute '_execute'/],
  ['has no effect on tasks', 'not-called', /apply `mayFail`$/],
  ['has no effect on reading', 'not-read', /report the inventory$/],
] as const)('a core in which the hook %s is an error before provisioning', ([, form, cause]) => {
  expect(() => readWith(form)).toThrow(
    expect.objectContaining({
      code: 'INVENTORY',
      message: expect.stringMatching(
        `^Blackstart does not work with ansible-core 2.99.1: .* could not ${cause.source}`,
      ),
      hint: expect.stringContaining('ansible-core>=2.15,<2.22'),
    }),
  );
});
