import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { packageFolder } from '../core/package-folder.ts';
import { namedScenarios } from '../run/selection/from-arguments.ts';

const read = (path: string) => readFileSync(join(packageFolder, path), 'utf8');

test('tutorials.page.test.ts runs every tutorial', () => {
  const source = read('lib/cli/tutorials.page.test.ts');
  const names = readdirSync(join(packageFolder, 'docs', 'tutorials'));
  expect(names).toHaveLength(4);
  for (const name of names) expect(source).toContain(`'${name.replace(/\.md$/, '')}'`);
});

test('the scenario in the README has ten lines, and is the one that the first tutorial runs', () => {
  const [, scenario = ''] = /```yaml\n(.*?)\n```/s.exec(read('README.md')) ?? [];
  expect(scenario.split('\n')).toHaveLength(10);
  expect(read('docs/start/write-a-scenario.md')).toContain(`<<'EOF'\n${scenario}\nEOF`);
});

test('the incidents load as a folder, and the tutorial links to each', async () => {
  const scenarios = await namedScenarios([join(packageFolder, 'docs', 'incidents')], undefined);
  const page = read('docs/start/reproduce-an-incident.md');
  expect(scenarios).toHaveLength(3);
  for (const { name } of scenarios) expect(page).toContain(`(../incidents/${name}.yaml)`);
});
