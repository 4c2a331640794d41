import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, onTestFinished, test } from 'vitest';
import { namedScenarios } from './from-arguments.ts';

let folder: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'blackstart-test-'));
});
afterEach(() => rmSync(folder, { recursive: true }));

const put = (file: string, name: string) =>
  writeFileSync(
    join(folder, file),
    `name: ${name}\ntitle: It happens\ntopology: galera\nworkloads: [set]\nschedule: []\nexpect: []\n`,
  );

test('the mistakes in all files of a folder are reported at once', async () => {
  for (const file of ['a.yaml', 'b.yaml']) put(file, 'No Name');
  await expect(namedScenarios([folder, join(folder, 'none.yaml')], undefined)).rejects.toThrow(
    /a\.yaml:1:7: name: .*\n.*b\.yaml:1:7: name: .*\n.*none\.yaml: expected a scenario file/,
  );
});

test('file extensions in a folder match in any case, and dot files are skipped', async () => {
  put('a.yaml', 'one');
  put('B.YAML', 'other');
  writeFileSync(join(folder, '.#a.yaml'), 'user@host.1');
  writeFileSync(join(folder, '._a.yaml'), '\0\u0005');
  const scenarios = await namedScenarios([folder], undefined);
  expect(scenarios.map(({ name }) => name).toSorted()).toEqual(['one', 'other']);
});

test.for([
  ['kill.ts', '--suites .'],
  ['ours/kill.js', '--suites ours'],
] as const)('the program %s gets the hint %s', async ([path, hint]) => {
  await expect(namedScenarios([path], undefined)).rejects.toMatchObject({
    hint: expect.stringContaining(hint),
  });
});

test('beside a blackstart.yaml, a name is that of a built-in scenario or else of the file', async () => {
  const before = process.cwd();
  process.chdir(folder);
  onTestFinished(() => process.chdir(before));
  const filesOf = async (...names: readonly string[]) =>
    (await namedScenarios(names, undefined)).map(({ file }) => file);
  put('blackstart.yaml', 'galera-kill');
  expect(await filesOf('galera-kill')).toEqual([undefined]);
  put('blackstart.yaml', 'galera-kilt');
  expect(await filesOf('galera-kilt', 'galera-kill')).toEqual(['blackstart.yaml', undefined]);
  await expect(filesOf('galera-kil')).rejects.toThrow("did you mean 'galera-kilt'");
  await expect(filesOf('galeea-kill')).rejects.toThrow('galera-kill');
});
