import { readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { temporaryFolder } from '../../../core/testing/temporary-folder.ts';
import { copiedFiles } from './copy.ts';
import { findFiles } from './provisioner.ts';

function copyIn(top: string, folders: readonly string[], copyOf: readonly string[]) {
  const below = (paths: readonly string[]) => paths.map((path) => join(top, path));
  const { provisioner } = findFiles({
    folders: below(folders),
    copyOf: below(copyOf),
    command: 'true',
  });
  const texts = copiedFiles(provisioner).map(
    ([name, { path }]) => `${name}: ${readFileSync(path)}`,
  );
  return { ...provisioner, texts };
}

test('a baseline has its own files at the candidate’s paths, also through a link from outside', () => {
  const top = temporaryFolder({
    'site/etc/a': 'new',
    'cache/site/etc/a': 'old',
    'shared/b': 'both',
  });
  symlinkSync('site/etc', join(top, 'link'));
  expect(
    copyIn(top, ['cache/site', 'site', 'link', 'shared'], ['cache/site', 'site']),
  ).toMatchObject({
    workingFolder: 'site',
    texts: ['shared/b: both', 'site/etc/a: old'],
    aliases: { [join(top, 'link')]: 'site/etc' },
  });
});

test('a baseline keeps the roles beside it', () => {
  const top = temporaryFolder({
    'v1/a/x': 'old',
    'v1/roles/y': 'old',
    'v2/b/x': '',
    'v2/roles/y': '',
  });
  expect(copyIn(top, ['v1/a', 'v1/roles'], ['v1/a', 'v2/b']).texts).toEqual([
    'a/x: old',
    'roles/y: old',
  ]);
});
