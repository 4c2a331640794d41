import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { packageFolder } from './core/package-folder.ts';

const read = (path: string): string => readFileSync(join(packageFolder, path), 'utf8');
const entryPoints: string[] = JSON.parse(read('typedoc.json')).entryPoints;

/** The exports of a file, each with whether its declaration has a doc comment. */
function exportsOf(file: string): ReadonlyMap<string, boolean> {
  const source = read(file);
  const found = new Map<string, boolean>();
  for (const [, comment, name = ''] of source.matchAll(/(\*\/\n)?^export (?:async )?\w+ (\w+)/gm)) {
    if (!found.has(name)) found.set(name, comment !== undefined);
  }
  for (const [, names = '', from = ''] of source.matchAll(
    /^export [^{\n]*\{([^}]*)\} from '(.+)'/gm,
  )) {
    const theirs = exportsOf(join(dirname(file), from));
    for (const [, name = '', alias = name] of names.matchAll(/(?:type )?(\w+)(?: as (\w+))?/g)) {
      found.set(alias, theirs.get(name) ?? false);
    }
  }
  return found;
}

test('the API reference has every entry point of the package', () => {
  const exported = Object.values(JSON.parse(read('package.json')).exports);
  expect(entryPoints.map((file) => `./${file}`)).toEqual(exported);
});

test.for(entryPoints)('every export of %s has a description', (file) => {
  const all = [...exportsOf(file)];
  expect(all).not.toEqual([]);
  expect(all.filter(([, isDescribed]) => !isDescribed)).toEqual([]);
});
