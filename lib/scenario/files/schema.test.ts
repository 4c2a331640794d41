import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { AjvJsonSchemaValidator } from '@modelcontextprotocol/server/validators/ajv';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { packageFolder } from '../../core/package-folder.ts';
import { loadScenarios } from '../../run/selection/suites.ts';
import { documentOf } from './document-of.ts';
import { editorSchemaText, publishedScenarioSchema } from './syntax/editor-schema.ts';
import { settingsPage } from './testing/settings-page.ts';
import { encodeDocument } from './write-scenario.ts';

test('docs/scenario.schema.json is the schema that scenario files are read with', async () => {
  const schema = `${JSON.stringify(publishedScenarioSchema(), null, 2)}\n`;
  await expect(schema).toMatchFileSnapshot(join(packageFolder, 'docs', 'scenario.schema.json'));
});

test('it marks nothing as read-only', () => {
  expect(JSON.stringify(publishedScenarioSchema())).not.toContain('readOnly');
});

test('docs/reference/scenario-settings.md lists every setting of that schema', async () => {
  const path = join(packageFolder, 'docs/reference/scenario-settings.md');
  await expect(settingsPage()).toMatchFileSnapshot(path);
});

const editors = new AjvJsonSchemaValidator().getValidator(JSON.parse(editorSchemaText()));

test('editors accept every built-in scenario', async () => {
  for (const scenario of await loadScenarios()) {
    const document = documentOf(scenario);
    if ('because' in document) throw new Error(document.because.join());
    const file: unknown = JSON.parse(JSON.stringify(encodeDocument(document, packageFolder)));
    expect(editors(file).errorMessage, scenario.name).toBeUndefined();
  }
});

const file = {
  name: 'a',
  title: 'b',
  topology: 'galera',
  workloads: ['set'],
  schedule: [{ at: '1s', fault: { kill: { downFor: '1s' } }, target: 'one' }],
  expect: [],
};

test.each([
  ['another topology', { topology: 'galeria' }],
  ['a topology without its required settings', { topology: 'ledger' }],
  ['two topologies', { topology: { galera: {}, edge: {} } }],
  ['an unknown setting', { topology: { galera: { node: 3 } } }],
  ['a misspelt key', { timeing: {} }],
  ['a misspelt setting of the gate', { gate: { acept: [] } }],
  ['no workload', { workloads: undefined }],
  ['an invalid duration', { timing: { steadyMs: 'long' } }],
  ['an unknown fault', { schedule: [{ ...file.schedule[0], fault: 'explode' }] }],
  ['an unknown assertion', { expect: ['nothing-losst'] }],
])('editors mark %s', (_, change) => {
  expect(editors(file).valid).toBe(true);
  const changed: unknown = JSON.parse(JSON.stringify({ ...file, ...change }));
  expect(editors(changed).valid).toBe(false);
  expect(editors({ scenarios: [file] }).valid).toBe(true);
  expect(editors({ scenarios: [file, changed] }).valid).toBe(false);
});

test('editors accept the blackstart.yaml of every example and release', () => {
  const paths = globSync(join(packageFolder, '{examples,fixtures,suites}/**/blackstart.yaml'));
  expect(paths.length).toBeGreaterThan(10);
  for (const path of paths)
    expect(editors(parse(readFileSync(path, 'utf8'))).errorMessage, path).toBeUndefined();
});
