import {
  chmodSync,
  chownSync,
  globSync,
  lstatSync,
  readdirSync,
  readFileSync,
  readlinkSync,
  renameSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { basename, join } from 'node:path';
import { execaSync } from 'execa';
import { afterEach, expect, test, vi } from 'vitest';
import { temporaryFolder } from '../../core/testing/temporary-folder.ts';
import { checkOut, removeCheckouts } from './revision.ts';

afterEach(() => vi.unstubAllEnvs());

const gitIn =
  (top: string) =>
  (...words: string[]) =>
    execaSync('git', ['-C', top, '-c', 'user.name=t', '-c', 'user.email=t@localhost', ...words])
      .stdout;

test('a revision has its own files, and the ignored ones of the work tree', () => {
  vi.stubEnv('XDG_CACHE_HOME', temporaryFolder());
  const top = temporaryFolder({
    '.gitignore': 'keys/\n',
    'ha/compose.yaml': 'old',
    'ha/keys/key': 'key',
  });
  const git = gitIn(top);
  git('init');
  git('add', '--all');
  git('commit', '-m', 'old');
  for (const name of ['compose.yaml', '.env', 'added.conf'])
    writeFileSync(join(top, 'ha', name), 'new');
  const before = git('status', '--short');
  const { folder } = checkOut('HEAD', join(top, 'ha'));
  expect(folder.endsWith(`/${basename(top)}/ha`)).toBe(true);
  expect(readdirSync(folder).toSorted()).toEqual(['.env', 'compose.yaml', 'keys']);
  expect(
    ['compose.yaml', '.env', 'keys/key'].map((name) => readFileSync(join(folder, name), 'utf8')),
  ).toEqual(['old', 'new', 'key']);
  expect(git('status', '--short')).toBe(before);
  expect(() => checkOut('--output=x', top)).toThrow("found '--output=x'");
  removeCheckouts();
  expect(readdirSync(folder)).toContain('.env');
  const [marker = ''] = globSync(join(folder, '../../../used-by-*'));
  renameSync(marker, `${marker}0`);
  removeCheckouts();
  expect(() => readdirSync(folder)).toThrow('ENOENT');
  expect(readFileSync(join(top, 'ha/keys/key'), 'utf8')).toBe('key');
});

test('an ignored folder is linked, or copied as it is now with its owners, modes and links', () => {
  vi.stubEnv('XDG_CACHE_HOME', temporaryFolder());
  const top = temporaryFolder({
    '.gitignore': 'keys/\nlarge/\n',
    'keys/a/key': 'old',
    'large/x': '',
  });
  chmodSync(join(top, 'keys/a'), 0o710);
  // Only root may give a file away.
  const owner = process.getuid?.() || 999;
  chownSync(join(top, 'keys/a/key'), owner, -1);
  symlinkSync('a/key', join(top, 'keys/current'));
  for (const words of [['init'], ['add', '--all'], ['commit', '-m', 'old']]) gitIn(top)(...words);
  expect(checkOut('HEAD', top).links.map((one) => basename(one))).toEqual(['keys', 'large']);
  const { copy, links } = checkOut('HEAD', top, ['keys']);
  expect(links).toEqual([join(copy, 'large')]);
  expect(lstatSync(join(copy, 'keys/a')).mode & 0o777).toBe(0o710);
  expect(lstatSync(join(copy, 'keys/a/key')).uid).toBe(owner);
  expect(readlinkSync(join(copy, 'keys/current'))).toBe('a/key');
  writeFileSync(join(top, 'keys/a/key'), 'new');
  expect(
    [copy, checkOut('HEAD', top, ['keys']).copy].map((one) =>
      readFileSync(join(one, 'keys/current'), 'utf8'),
    ),
  ).toEqual(['old', 'new']);
});
