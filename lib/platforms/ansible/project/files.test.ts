import {
  chmodSync,
  mkdirSync,
  readdirSync,
  statSync,
  symlinkSync,
  truncateSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { execaSync } from 'execa';
import { expect, onTestFinished, test, vi } from 'vitest';
import { checkOut } from '../../../clusters/project/revision.ts';
import { temporaryFolder } from '../../../core/testing/temporary-folder.ts';
import { permissionsOf } from '../../../core/user-files/mounted-files.ts';
import { copiedFiles, copyDigest } from './copy.ts';
import { findFiles } from './provisioner.ts';

const KEY = '-----BEGIN OPENSSH PRIVATE KEY-----\n';

const filesIn = (folder: string, sshKeys: readonly string[] = []) =>
  findFiles({ folders: [folder], command: 'true' }, sshKeys).provisioner;

test('the copy has the project with its roles, and nothing of its user', () => {
  const copied = {
    'deploy/ansible.cfg':
      '[defaults]\r\nroles_path = /etc:../roles ; ours\r\nvault_password_file=pass\r\n',
    'deploy/blackstart-vars.yml': 'a: 1',
    'deploy/tls.key': '-----BEGIN PRIVATE KEY-----\n',
    'roles/reports/files/id_ed25519': KEY,
  };
  const top = temporaryFolder({
    ...copied,
    'deploy/.git/config': '',
    'deploy/blackstart.yaml': '',
    'deploy/.blackstart.schema.json': '{}',
    'deploy/more.yaml': 'topology:\n  ansible:\n',
    'deploy/run.log': '',
    'deploy/pass': 'secret',
    'deploy/admin': KEY,
    'deploy/cloud.pem': 'named in the inventory',
    'deploy/env/pyvenv.cfg': '',
    'deploy/node_modules/a': '',
    'deploy/out/gate-20261231-032209-7lvqnn/a': '',
    'other/a': '',
  });
  expect(filesIn(join(top, 'deploy'), ['cloud.pem'])).toMatchObject({
    root: top,
    workingFolder: 'deploy',
    files: Object.keys(copied),
    vaultPasswordFile: join(top, 'deploy/pass'),
  });
});

test('vault identities stay out of the copy, and one of them must exist', () => {
  const config = { 'ansible.cfg': '[defaults]\nvault_identity_list = a@prompt, b@absent, c@pass' };
  const folder = temporaryFolder({ ...config, pass: 'secret' });
  expect(filesIn(folder)).toMatchObject({
    files: ['ansible.cfg'],
    vaultIdentities: [{ prefix: 'c@', file: join(folder, 'pass') }],
  });
  const without = temporaryFolder(config);
  expect(() => filesIn(without)).toThrow(join(without, 'absent'));
});

test('links are followed, except in a circle, and the digest has what they lead to', () => {
  const [folder, elsewhere] = [temporaryFolder({ 'roles/a': '' }), temporaryFolder({ b: '1' })];
  symlinkSync(elsewhere, join(folder, 'roles/linked'));
  symlinkSync('..', join(folder, 'roles/self'));
  symlinkSync('nowhere', join(folder, 'broken'));
  const copied = filesIn(folder);
  expect(copied.files).toEqual(['roles/a', 'roles/linked/b', 'roles/self']);
  const before = copyDigest(copied);
  writeFileSync(join(elsewhere, 'b'), '2');
  expect(copyDigest(copied)).not.toBe(before);
});

test('a project that is too large is refused', () => {
  const folder = temporaryFolder({ 'disk.img': '' });
  truncateSync(join(folder, 'disk.img'), 2 ** 33);
  expect(() => filesIn(folder)).toThrow(/512 MiB, found more at .*disk\.img/);
});

test('two copies differ in their permissions, except by a umask', () => {
  const files = ['600', '640', '664', '666', '775', '777'];
  const root = temporaryFolder(Object.fromEntries(files.map((mode) => [mode, ''])));
  for (const mode of files) chmodSync(join(root, mode), mode);
  const permissions = copiedFiles({ root, files }).map(([, file]) => permissionsOf(file));
  expect(permissions.join(' ')).toBe('600 640 644 644 755 755');
});

test('modes and empty folders change the digest, and folders with only caches do not', () => {
  const folder = temporaryFolder({ 'files/key': '' });
  const changesDigest = (act: () => unknown): boolean => {
    const before = copyDigest(filesIn(folder));
    act();
    return copyDigest(filesIn(folder)) !== before;
  };
  const make = (path: string) => () => mkdirSync(join(folder, path), { recursive: true });
  expect(changesDigest(() => chmodSync(join(folder, 'files/key'), 0o400))).toBe(true);
  expect(changesDigest(() => chmodSync(join(folder, 'files'), 0o710))).toBe(true);
  expect(changesDigest(make('files/conf.d'))).toBe(true);
  expect(changesDigest(make('plugins/__pycache__'))).toBe(false);
  expect(changesDigest(make('reports'))).toBe(false);
});

test('a revision has the modes and empty folders of the work tree, but its own executable bits', () => {
  vi.stubEnv('XDG_CACHE_HOME', temporaryFolder());
  onTestFinished(() => void vi.unstubAllEnvs());
  const [top, outside] = [temporaryFolder({ 'files/key': '' }), temporaryFolder({ a: '' })];
  symlinkSync(outside, join(top, 'linked'));
  execaSync('git init && git add . && git -c user.name=t -c user.email=t@localhost commit -m a', {
    cwd: top,
    shell: true,
  });
  const baselineAfter = (command: string): string => {
    execaSync(command, { cwd: top, shell: true });
    return checkOut('HEAD', top).folder;
  };
  for (const command of ['chmod 600 files/key', 'chmod 700 files', 'mkdir -p files/a/b'])
    expect(copyDigest(filesIn(baselineAfter(command)))).toBe(copyDigest(filesIn(top)));
  const modeAt = (...path: string[]) => statSync(join(...path)).mode & 0o777;
  expect(modeAt(baselineAfter('chmod 700 files/key'), 'files/key')).toBe(0o600);
  baselineAfter('git rm linked && mkdir -m 755 linked linked/new');
  expect([modeAt(outside), readdirSync(outside)]).toEqual([0o700, ['a']]);
});
