import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { readLayer } from '../../configuration/read/read-layer.ts';
import { packageFolder } from '../../core/package-folder.ts';
import { changedTree } from '../../core/user-files/changed-tree.ts';
import { faults } from '../../faults/index.ts';
import { measures } from '../../judge/measures/index.ts';
import type { Scenario } from '../../model/scenario/scenario.ts';
import { toMarkdown } from '../../report/document/markdown.ts';
import { checkSchedule } from '../../run/phases/chaos/check-schedule.ts';
import { chooseScenarios, loadScenarios } from '../../run/selection/suites.ts';
import { changedScenario } from '../../scenario/files/changed-scenario.ts';
import { readScenario } from '../../scenario/files/read-scenario.ts';
import { readBaseline } from '../diff/arms.ts';
import { defaultMargin } from '../plan/margin.ts';
import { gateScenarios, loadGateSets } from '../plan/scenario-sets.ts';
import { prepareGate } from '../prepare/files-gate.ts';
import { mutationsPage } from '../testing/mutations-page.ts';
import { DOES_NOT_FORM, NOT_STEADY } from '../verdict/regressions.ts';
import { writeExample } from './example.ts';
import { filesOf, publishedMutationSchema, readMutations } from './mutation.ts';
import { mutationsDocument } from './report/document.ts';
import { resolveMutation } from './resolve.ts';
import { readResults } from './result.ts';
import { DOES_NOT_START, FAILED_REHEARSAL } from './run-pending.ts';
import { mutationTable } from './table.ts';

let folder = '';
const known: readonly Scenario[] = await loadScenarios();
const sets = await loadGateSets();
beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'blackstart-test-'));
});
afterAll(() => rmSync(folder, { recursive: true }));

const mutations = readMutations();
const harmful = mutations.filter(({ effect }) => effect === 'harmful');
const harmless = mutations.filter(({ effect }) => effect === 'harmless');
const ofFiles = mutations.filter((one) => existsSync(filesOf(one)));
const ofSettings = mutations.flatMap((mutation) =>
  mutation.settings === undefined ? [] : [{ ...mutation, settings: mutation.settings }],
);

test('docs/mutation.schema.json is the schema that mutations are read with', async () => {
  const schema = `${JSON.stringify(publishedMutationSchema(), null, 2)}\n`;
  await expect(schema).toMatchFileSnapshot(join(packageFolder, 'docs', 'mutation.schema.json'));
});

test('docs/reference/mutations.md and the Markdown report match the stored results', async () => {
  const results = readResults(join(packageFolder, 'reports', 'sample', 'mutations.jsonl'));
  const table = mutationTable(
    mutations.map((mutation) => resolveMutation(mutation, known, sets)),
    results,
  );
  const path = join(packageFolder, 'docs/reference/mutations.md');
  await expect(mutationsPage(readFileSync(path, 'utf8'), table)).toMatchFileSnapshot(path);
  const [, ofHarmful, ofHarmless] = toMarkdown(mutationsDocument(table)).split(
    /^#### Harm(?:ful|less)$/m,
  );
  expect(ofHarmful?.match(/^\| ✓ caught /gm) ?? []).toHaveLength(table.harmful.right);
  expect(ofHarmless?.match(/^\| ✓ passed /gm) ?? []).toHaveLength(table.harmless.right);
  expect(ofHarmful).toContain(
    '| redis-quorum-3 (quorum wrong; redis-machine-killed) | Require all three sentinels',
  );
});

test('at least twenty mutations are harmful, of ten kinds or more, and as many are harmless', () => {
  expect(harmful.length).toBeGreaterThanOrEqual(20);
  expect(harmless).toHaveLength(harmful.length);
  expect(new Set(harmful.map(({ kind }) => kind)).size).toBeGreaterThanOrEqual(10);
});

test.each(ofFiles.slice(0, 1))('a digest depends on the files, and not on their place', (one) => {
  const digestIn = (path: string) => resolveMutation({ ...one, folder: path }, known, sets).digest;
  const copy = join(folder, 'copy');
  cpSync(one.folder, copy, { recursive: true });
  expect(digestIn(copy)).toBe(digestIn(one.folder));
  writeFileSync(join(copy, 'files', 'more.conf'), '');
  expect(digestIn(copy)).not.toBe(digestIn(one.folder));
});

test.each(mutations.flatMap(({ example }) => example ?? []))(
  '%s changes only the candidate',
  async (example) => {
    const { baseline, candidate } = await writeExample(example, folder);
    expect(changedTree(baseline, candidate)).not.toEqual([]);
  },
);

describe('each mutation can be measured', () => {
  const names = [
    ...measures.map(({ name }) => name),
    DOES_NOT_START,
    DOES_NOT_FORM,
    NOT_STEADY,
    FAILED_REHEARSAL,
  ];

  test.each(mutations)('$name: its scenarios and its measures exist', (mutation) => {
    const { scenarios, digest } = resolveMutation(mutation, known, sets);
    expect(digest).toMatch(/^[0-9a-f]{12}$/);
    const systems = scenarios.flatMap(({ topology }) => topology.systems.map(({ name }) => name));
    if (mutation.example === undefined) expect(systems).toContain(mutation.system);
    if (mutation.effect === 'harmful')
      expect(names).toEqual(expect.arrayContaining([...mutation.caughtBy]));
  });
});

describe('one change each', () => {
  test.each(ofFiles)(
    '$name changes one setting of its system, which the runs can judge',
    async (mutation) => {
      const { name, scenarios: scenario, system, topology = system } = mutation;
      const candidate = readLayer(name, filesOf(mutation));
      const { preview } = prepareGate({
        candidate,
        baseline: readBaseline(mutation.baseline ?? undefined),
        scenarios: await gateScenarios(candidate, scenario ? { scenario } : { topology }),
        pairs: 1,
        seed: 1,
        margin: defaultMargin,
        budgetMs: undefined,
        again: '',
        reports: folder,
      });
      expect(preview.settings).toHaveLength(1);
      expect(new Set(preview.changes.map((one) => one.system))).toEqual(new Set([system]));
      if (mutation.effect === 'harmless') expect(preview.plan.outOfSight).toEqual([]);
    },
  );

  test.each(ofSettings)(
    '$name changes one option of its scenarios, and the options are still valid together',
    ({ name, scenarios = [], settings }) => {
      for (const scenario of chooseScenarios(known, scenarios)) {
        mkdirSync(join(folder, name), { recursive: true });
        const { before, after } = changedScenario(scenario, settings, join(folder, name));
        expect(differences(parse(before), parse(after))).toHaveLength(1);
        const path = join(folder, name, 'candidate.yaml');
        writeFileSync(path, after);
        expect(() => checkSchedule(readScenario(path), faults)).not.toThrow();
      }
    },
  );
});

type Options = Readonly<Record<string, unknown>>;

const isOptions = (value: unknown): value is Options => typeof value === 'object' && value !== null;

/** The paths at which two values differ. A bare name is treated as that name without options. */
function differences(before: unknown, after: unknown, path = ''): readonly string[] {
  const [was, is] = [optionsOf(before), optionsOf(after)];
  if (!isOptions(after)) return before === after ? [] : [path];
  return [...new Set([...Object.keys(was), ...Object.keys(is)])].flatMap((key) =>
    differences(was[key], is[key], `${path}/${key}`),
  );
}

const optionsOf = (value: unknown): Options => {
  if (isOptions(value)) return value;
  return typeof value === 'string' ? { [value]: {} } : {};
};
