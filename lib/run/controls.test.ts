import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { describe, expect, test } from 'vitest';
import { type Cell, controls, type ScenarioCell } from '../../suites/support/controls.ts';
import { controlsPage } from '../../suites/support/controls-page.ts';
import { type ExpectedResult, readExpectedResults } from '../../suites/support/scenario-test.ts';
import { distinct } from '../core/lists.ts';
import { packageFolder } from '../core/package-folder.ts';

const isOfScenario = (cell: Cell): cell is ScenarioCell => 'suite' in cell;
const cells = (colour: 'red' | 'green') => controls.flatMap((row) => row[colour]);
const red = distinct(cells('red'), JSON.stringify);
const green = distinct(cells('green'), JSON.stringify);

const load = (file: string): Promise<object> =>
  import(pathToFileURL(join(packageFolder, 'suites', file)).href);

/** What a suite's test asserts about a scenario. */
async function expectedOf({ suite, scenario }: ScenarioCell): Promise<ExpectedResult> {
  const results = await readExpectedResults([join(packageFolder, 'suites', `${suite}.test.ts`)]);
  const scenarios = Object.values(await load(`${suite}.ts`));
  const expected = results.findLast(
    (one) => one.scenario.name === scenario && scenarios.includes(one.scenario),
  );
  if (expected === undefined) throw new Error(`no test of ${suite}.test.ts is about ${scenario}`);
  return expected;
}

describe('each red cell has a test that requires the failure', () => {
  test.each(red.filter(isOfScenario))('$scenario', async (cell) => {
    expect((await expectedOf(cell)).failsBy).not.toEqual([]);
  });
});

describe('each green cell has a test that requires a pass', () => {
  test.each(green.filter(isOfScenario))('$scenario', async (cell) => {
    expect((await expectedOf(cell)).failsBy).toEqual([]);
  });
});

test('each control outside the suites names an existing test', () => {
  for (const cell of [...red, ...green]) {
    if (isOfScenario(cell)) continue;
    expect(readFileSync(join(packageFolder, cell.file), 'utf8')).toContain(`'${cell.test}`);
  }
});

test('a row without a red cell, or without a green one, says why', () => {
  const bare = controls.filter((row) => row.red.length === 0 || row.green.length === 0);
  expect(bare.filter(({ open }) => open === undefined)).toEqual([]);
});

test('the page matches this table, with the measures that the suites require', async () => {
  const listed = [...red, ...green]
    .filter(isOfScenario)
    .map(async (cell) => [cell.scenario, await expectedOf(cell)] as const);
  await expect(controlsPage(controls, new Map(await Promise.all(listed)))).toMatchFileSnapshot(
    join(packageFolder, 'docs/maintainers/controls.md'),
  );
});
