import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { packageFolder } from './core/package-folder.ts';

const read = (path: string) => readFileSync(join(packageFolder, path), 'utf8');

test('every message in docs/guides/errors.md is in the source', () => {
  const sources = globSync('lib/**/*.ts', { cwd: packageFolder })
    .filter((path) => !path.endsWith('.test.ts'))
    .map(read);
  const messages = [...read('docs/guides/errors.md').matchAll(/^\| `(.+?)` \|/gm)].map(
    ([, text = '']) => text.split(' … '),
  );
  expect(messages.length).toBeGreaterThan(20);
  expect(
    messages.filter((parts) => !sources.some((text) => parts.every((part) => text.includes(part)))),
  ).toEqual([]);
});
