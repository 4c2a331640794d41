import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, expect, test } from 'vitest';
import { packageFolder } from '../../core/package-folder.ts';
import type { Scenario } from '../../model/scenario/scenario.ts';
import { loadScenarios } from '../../run/selection/suites.ts';
import { headerOf } from '../header.ts';
import { documentOf } from './document-of.ts';
import { readScenario } from './read-scenario.ts';
import { encodeDocument, yamlOf } from './write-scenario.ts';
import { suiteOf } from './write-suite.ts';

const folder = mkdtempSync(join(tmpdir(), 'blackstart-test-'));
afterAll(() => rmSync(folder, { recursive: true }));

const builtIn = [
  ...(await loadScenarios()),
  ...(await loadScenarios(join(packageFolder, 'fixtures', 'suites'))),
].map((scenario) => [scenario.name, scenario] as const);

function formsOf(scenario: Scenario) {
  const document = documentOf(scenario);
  if ('because' in document) throw new Error(`${scenario.name}: ${document.because.join('; ')}`);
  return { document, written: encodeDocument(document, folder) };
}

/** The parts of a scenario that can be compared. */
function inPlainWords(scenario: Scenario) {
  const { file: _, ...own } = scenario;
  const { topology, workloads, timing, schedule } = own;
  return {
    header: headerOf(own, { run: 'test', seed: 1, startedAt: 0, versions: {} }),
    schedule,
    timing,
    systems: topology.systems.map(({ name, after }) => ({ name, after })),
    machines: JSON.parse(JSON.stringify(topology.machines)),
    asked: workloads.map(({ operation, ...rest }) => ({
      ...rest,
      operations: [0, 1, 2, 3, 497, 498, 999].map(operation),
    })),
  };
}

test('there are built-in scenarios to test', () => expect(builtIn.length).toBeGreaterThan(40));

test('a title with control characters survives a round trip through YAML', () => {
  const [, scenario] = builtIn[0] ?? expect.unreachable();
  const [path, title] = [join(folder, 'controls.yaml'), 'a\x1b[2J\x9b2J\x7f'];
  writeFileSync(path, yamlOf(formsOf({ ...scenario, title }).written));
  expect(readScenario(path).title).toBe(title);
});

test.each(builtIn)('%s survives a round trip through YAML', (name, scenario) => {
  const path = join(folder, `${name}.yaml`);
  writeFileSync(path, yamlOf(formsOf(scenario).written));
  const read = readScenario(path);
  expect(inPlainWords(read)).toEqual(inPlainWords(scenario));
  expect(read.file).toBe(path);
  expect(yamlOf(formsOf(read).written)).toBe(yamlOf(formsOf(scenario).written));
});

test.each(builtIn)('%s survives a round trip through JSON', (name, scenario) => {
  const path = join(folder, `${name}.json`);
  writeFileSync(path, JSON.stringify(formsOf(scenario).written, null, 2));
  expect(inPlainWords(readScenario(path))).toEqual(inPlainWords(scenario));
});

test('each scenario survives a round trip through a file and a generated suite', async () => {
  const indexUrl = pathToFileURL(join(packageFolder, 'lib', 'index.ts')).href;
  const suites = join(folder, 'suites');
  mkdirSync(suites);
  for (const [name, scenario] of builtIn) {
    const code = suiteOf(formsOf(scenario)).replace("from 'blackstart'", `from '${indexUrl}'`);
    writeFileSync(join(suites, `${name}.ts`), code);
  }
  const read = await loadScenarios(suites);
  const byName = new Map(read.map((scenario) => [scenario.name, scenario]));
  for (const [name, scenario] of builtIn) {
    const found = byName.get(name);
    expect(found && inPlainWords(found), name).toEqual(inPlainWords(scenario));
  }
});
