import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { packageFolder } from '../core/package-folder.ts';
import { namedScenarios } from '../runner/scenarios/from-arguments.ts';
import { sectionsOf } from './testing/executable-page.ts';

const kept = join(packageFolder, 'docs', 'incidents');
const page = readFileSync(`${kept}.md`, 'utf8');
const scenarios = await namedScenarios([kept], undefined);

test('the page runs one incident, and all of them run as a folder', () => {
  expect(sectionsOf(page)).toHaveLength(1);
  expect(scenarios.map(({ name }) => name)).toEqual([
    'frozen-controller',
    'rack-without-power',
    'vip-split-brain',
  ]);
});

test.each(scenarios.map(({ name }) => name))('the page refers to %s', (name) => {
  expect(page).toContain(`(incidents/${name}.yaml)`);
});
