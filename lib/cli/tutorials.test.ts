import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { packageFolder } from '../core/package-folder.ts';
import { namedScenarios } from '../run/selection/from-arguments.ts';
import { commandsOf } from './testing/executable-page.ts';

const read = (path: string) => readFileSync(join(packageFolder, path), 'utf8');
const INSTALL = 'docs/start/install.md';

test('tutorials.page.test.ts runs every tutorial', () => {
  const source = read('lib/cli/tutorials.page.test.ts');
  const pages = globSync('docs/start/*', { cwd: packageFolder }).filter((one) => one !== INSTALL);
  expect(pages).toHaveLength(5);
  for (const page of pages) expect(source).toContain(`'${page}'`);
});

test('the installation is that of the README, which readme.page.test.ts runs', () => {
  const [installation] = commandsOf(read(INSTALL));
  expect(read('README.md')).toContain(`\n${installation?.text} `);
});

test('the short path has at most 3,000 words and ten terms', () => {
  const text = ['install', 'first-run', 'first-gate', 'pipeline']
    .map((name) => read(`docs/start/${name}.md`))
    .join('\n');
  expect(text.split(/\s+/).length).toBeLessThanOrEqual(3_000);
  expect(text.match(/\*\*.+?\*\*/g)?.length).toBeLessThanOrEqual(10);
});

test('the incidents load as a folder, and the guide links to each', async () => {
  const scenarios = await namedScenarios([join(packageFolder, 'docs', 'incidents')], undefined);
  const page = read('docs/guides/by-hand.md');
  expect(scenarios).toHaveLength(3);
  for (const { name } of scenarios) expect(page).toContain(`(../incidents/${name}.yaml)`);
});
