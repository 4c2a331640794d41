import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execaSync } from 'execa';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { versionOf } from './version.ts';

let folder: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'blackstart-version-'));
});
afterEach(() => rmSync(folder, { recursive: true, force: true }));

const writeManifest = (manifest: object) =>
  writeFileSync(join(folder, 'package.json'), JSON.stringify(manifest));

/** Runs git with a dummy identity and returns its output. */
function git(...args: readonly string[]): string {
  const author = ['-c', 'user.name=a', '-c', 'user.email=a@example.org'];
  return execaSync('git', [...author, ...args], { cwd: folder }).stdout;
}

test('a package prints its version and the commit that it was built from', () => {
  writeManifest({ version: '1.2.3', commit: 'fe39ce934a63' });
  expect(versionOf(folder)).toBe('1.2.3 (commit fe39ce934a63)');
});

test('a package without a commit prints only its version, even inside a git repository', () => {
  writeManifest({ version: '1.2.3' });
  expect(versionOf(folder)).toBe('1.2.3');
  git('init', '--quiet');
  git('commit', '--quiet', '--allow-empty', '--message=of somebody else');
  const inside = join(folder, 'node_modules');
  mkdirSync(inside);
  writeFileSync(join(inside, 'package.json'), JSON.stringify({ version: '1.2.3' }));
  expect(versionOf(inside)).toBe('1.2.3');
});

test('a checkout prints its commit and whether files differ from it', () => {
  writeManifest({ version: '1.2.3' });
  git('init', '--quiet');
  git('add', '.');
  git('commit', '--quiet', '--message=first');
  const commit = git('rev-parse', '--short=12', 'HEAD');
  expect(versionOf(folder)).toBe(`1.2.3 (commit ${commit})`);
  writeManifest({ version: '1.2.4' });
  expect(versionOf(folder)).toBe(`1.2.4 (commit ${commit}-dirty)`);
});
