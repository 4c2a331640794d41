import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { packageFolder } from '../../../core/package-folder.ts';
import { planRun } from '../../../run/plan-run.ts';
import { earlierRunsIn } from '../../../run/store/earlier-runs.ts';
import { documentOf } from '../../../scenario/files/document-of.ts';
import { readScenario } from '../../../scenario/files/read-scenario.ts';
import { encodeDocument, yamlOf } from '../../../scenario/files/write-scenario.ts';
import { planReport } from './dry-run.ts';

const page = readFileSync(join(packageFolder, 'docs/guides/scenarios.md'), 'utf8');

/** The page's first code block in a language. */
const block = (language: string): string =>
  page.split(`\`\`\`${language}\n`)[1]?.split('```')[0] ?? '';

const before = process.cwd();
let folder = '';
beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'blackstart-test-'));
  process.chdir(folder);
});
afterAll(() => {
  process.chdir(before);
  rmSync(folder, { recursive: true });
});

test('the dry run shown in docs/guides/scenarios.md matches its scenario file', async () => {
  writeFileSync('frozen-node.yaml', block('yaml'));
  const plan = await planRun(readScenario('frozen-node.yaml'), {
    seed: 7,
    findEarlier: earlierRunsIn('none'),
  });
  expect(block('text')).toBe(`${planReport(plan)}\n`);
});

test('its scenario file is formatted as an export would be', () => {
  writeFileSync('frozen-node.yaml', block('yaml'));
  const document = documentOf(readScenario('frozen-node.yaml'));
  if ('because' in document) throw new Error(document.because.join());
  expect(yamlOf(encodeDocument(document, folder))).toBe(block('yaml'));
});
