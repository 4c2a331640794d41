import { join } from 'node:path';
import { afterEach, expect, test, vi } from 'vitest';
import { temporaryFolder } from '../../../core/testing/temporary-folder.ts';
import { findFiles } from '../project/provisioner.ts';
import { takenFromShell } from './environment.ts';

afterEach(() => vi.unstubAllEnvs());

function takenWith(installed: readonly string[], environment: readonly string[] = []) {
  const packages = installed.map((one) => {
    const [name = '', version] = one.split('==');
    const place = `lib/python3.11/site-packages/${name.replace('-', '_')}-${version}.dist-info`;
    return [`${place}/METADATA`, `Name: ${name}\nVersion: ${version}\n`];
  });
  vi.stubEnv('VIRTUAL_ENV', temporaryFolder(Object.fromEntries(packages)));
  const folder = temporaryFolder({
    'site.yml': '',
    'r.txt': 'ansible-core==2.18.1\nkolla-ansible==20.5.0\n',
  });
  const options = { folders: [folder], playbooks: [join(folder, 'site.yml')], environment };
  const { provisioner } = findFiles({ ...options, controller: { requirements: 'r.txt' } });
  return Object.fromEntries(takenFromShell(provisioner));
}

test('a virtual environment with Ansible is an input as far as the requirements do not describe it', () => {
  expect(takenWith(['ansible-core==2.18.1', 'kolla-ansible==20.5.0'])).toEqual({});
  expect(takenWith(['flask==3.0.0'])).toEqual({});
  expect(takenWith(['ansible-core==2.18.1', 'kolla-ansible==21.0.0'])).toEqual({
    'the virtual environment': 'kolla-ansible==21.0.0',
  });
});

test('a variable is an input only if its value comes from the shell', () => {
  vi.stubEnv('SITE_TOKEN', 'a');
  // The file has this value, so the shell's does not matter.
  vi.stubEnv('SITE', 'b');
  expect(takenWith([], ['SITE_TOKEN', 'SITE=b'])).toEqual({ $SITE_TOKEN: 'a' });
});
