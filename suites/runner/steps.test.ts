import { globSync } from 'node:fs';
import { join, relative } from 'node:path';
import { execaSync } from 'execa';
import { expect, test } from 'vitest';
import { packageFolder } from '../../lib/core/package-folder.ts';
import { selectionFrom } from './selection.ts';
import { stepsFor } from './steps.ts';

const stepsOf = (...args: string[]) => stepsFor(selectionFrom(args));
const namesOf = (...args: string[]) => stepsOf(...args).map(({ name }) => name);

/** The files that vitest itself finds for the steps of these arguments. */
function filesRunBy(...args: string[]): string[] {
  const vitest = join(packageFolder, 'node_modules', 'vitest', 'vitest.mjs');
  return stepsOf(...args)
    .filter(({ results }) => results !== undefined)
    .flatMap(({ command }) => {
      const words = command.slice(2).filter((word) => !word.startsWith('--reporter'));
      const list = [vitest, 'list', ...words, '--filesOnly', '--json'];
      return JSON.parse(execaSync(process.execPath, list, { cwd: packageFolder }).stdout);
    })
    .map(({ file }) => relative(packageFolder, file));
}

test('npm test runs lint, types, the unit tests and the smoke suite', () => {
  expect(namesOf()).toEqual([
    'format and lint',
    'types',
    'types of the report page',
    'unit tests',
    'smoke suite on real containers',
  ]);
});

test('--all and --release run every test file of the checkout once, except those of test:hosts', () => {
  const files = globSync('{bin,examples,lib,suites}/**/*.test.ts', {
    cwd: packageFolder,
    exclude: ['**/*.{vm,host}.test.ts'],
  });
  expect([...filesRunBy('--all'), ...filesRunBy('--release')].toSorted()).toEqual(files.toSorted());
});

test('every test step of a shard is sharded, and only the first shard runs lint', () => {
  const tests = stepsOf('--all', '--shard', '2/6').filter(({ results }) => results !== undefined);
  expect(tests.map(({ command }) => command.includes('--shard=2/6'))).toEqual([true, true]);
  expect(namesOf('--all', '--shard', '1/6')).toContain('format and lint');
  expect(namesOf('--all', '--shard', '2/6')).not.toContain('format and lint');
});
