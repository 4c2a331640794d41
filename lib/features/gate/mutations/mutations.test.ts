import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { changedSettings, settingsIn } from '../../../configuration/changes/settings.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import { packageFolder } from '../../../core/package-folder.ts';
import { measures } from '../../../judge/measures/index.ts';
import { checkSchedule } from '../../../run/phases/chaos/check-schedule.ts';
import { chooseScenarios, loadScenarios } from '../../../run/selection/suites.ts';
import { faults } from '../../../scenario/faults/index.ts';
import { changedScenario } from '../../../scenario/files/changed-scenario.ts';
import { readScenario } from '../../../scenario/files/read-scenario.ts';
import { defaultMargin } from '../plan/margin.ts';
import { predictScenario } from '../plan/predicted-times.ts';
import { writeArms } from '../plan/write-scenarios.ts';
import { mutationsPage } from '../testing/mutations-page.ts';
import { DOES_NOT_FORM, NOT_STEADY } from '../verdict/regressions.ts';
import { mutationKinds, publishedMutationSchema } from './mutation.ts';
import { prepareMutation } from './prepare.ts';
import { readMutations } from './read.ts';
import { mutationsMarkdown } from './report/markdown.ts';
import { mutationArms, resolveMutation } from './resolve.ts';
import { readResults } from './results-file.ts';
import { DOES_NOT_START } from './run.ts';
import { mutationTable } from './table.ts';

let folder = '';
const known: readonly Scenario[] = await loadScenarios();
beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'blackstart-test-'));
});
afterAll(() => rmSync(folder, { recursive: true }));

const mutations = readMutations();
const harmful = mutations.filter(({ effect }) => effect === 'harmful');
const harmless = mutations.filter(({ effect }) => effect === 'harmless');
const ofFiles = mutations.filter(({ settings }) => settings === undefined);
const ofSettings = mutations.flatMap((mutation) =>
  mutation.settings === undefined ? [] : [{ ...mutation, settings: mutation.settings }],
);

test('docs/mutation.schema.json is the schema that mutations are read with', async () => {
  const schema = `${JSON.stringify(publishedMutationSchema(), null, 2)}\n`;
  await expect(schema).toMatchFileSnapshot(join(packageFolder, 'docs', 'mutation.schema.json'));
});

test('docs/mutations.md and the Markdown report match the stored results', async () => {
  const results = readResults(join(packageFolder, 'reports', 'sample', 'mutations.jsonl'));
  const table = mutationTable(
    mutations.map((mutation) => resolveMutation(mutation, known)),
    results,
  );
  const path = join(packageFolder, 'docs', 'mutations.md');
  await expect(mutationsPage(table)).toMatchFileSnapshot(path);
  const [, ofHarmful, ofHarmless] = mutationsMarkdown(table).split(/^## Harm(?:ful|less)$/m);
  expect(ofHarmful?.match(/^\| ✓ caught /gm)).toHaveLength(table.harmful.right);
  expect(ofHarmless?.match(/^\| ✓ passed /gm)).toHaveLength(table.harmless.right);
  expect(ofHarmful).toContain(
    '| ✓ caught | ceph-grace-60 (detection too slow; ceph-osd-hangs) | Raise osd\\_heartbeat\\_grace to 60 s, to stop OSDs from flapping. | An unresponsive OSD is reported only after a minute. Until then, writes to all of its placement groups block. | rto.all | 3 runs (1 pair), 364 s |',
  );
});

test('at least thirty mutations are harmful, covering every kind, and as many are harmless', () => {
  expect(harmful.length).toBeGreaterThanOrEqual(30);
  expect(harmless).toHaveLength(harmful.length);
  for (const effect of ['harmful', 'harmless'] as const) {
    const own = mutations.filter((one) => one.effect === effect);
    expect(new Set(own.map(({ kind }) => kind))).toEqual(new Set(mutationKinds[effect]));
  }
});

test('every system whose files the gate reads has harmful and harmless mutations', () => {
  const systems = (of: typeof mutations) => [...new Set(of.map(({ system }) => system))].toSorted();
  const all = ['ceph', 'edge', 'galera', 'keystone', 'memcached', 'pacemaker', 'rabbitmq', 'redis'];
  expect(systems(harmful)).toEqual(all);
  expect(systems(harmless)).toEqual(all);
});

describe('each mutation can be measured', () => {
  const names = [...measures.map(({ name }) => name), DOES_NOT_START, DOES_NOT_FORM, NOT_STEADY];

  test.each(mutations)('$name: its scenarios and its measures exist', (mutation) => {
    const { scenarios, digest } = resolveMutation(mutation, known);
    expect(scenarios).toHaveLength(mutation.scenarios.length);
    expect(digest).toMatch(/^[0-9a-f]{12}$/);
    const systems = scenarios.flatMap(({ topology }) => topology.systems.map(({ name }) => name));
    expect(systems).toContain(mutation.system);
    if (mutation.effect === 'harmful')
      expect(names).toEqual(expect.arrayContaining([...mutation.caughtBy]));
  });
});

describe('one change each', () => {
  test.each(ofFiles)('$name differs from its baseline in one setting', (mutation) => {
    const arms = mutationArms(mutation, chooseScenarios(known, mutation.scenarios));
    expect(arms).toHaveLength(mutation.scenarios.length);
    for (const { files } of arms) {
      expect(changedSettings(settingsIn(files.baseline), settingsIn(files.candidate))).toHaveLength(
        1,
      );
    }
  });

  test.each(ofFiles)(
    '$name changes only its own system, and has no value that a formula cannot parse',
    (mutation) => {
      for (const arms of mutationArms(mutation, chooseScenarios(known, mutation.scenarios))) {
        expect([...new Set(arms.changes.map(({ system }) => system))]).toEqual([mutation.system]);
        const folders = writeArms(arms, join(folder, mutation.name));
        const unread = predictScenario(arms, folders).times.flatMap(({ of }) =>
          'why' in of.candidate ? [of.candidate.why] : [],
        );
        expect(unread.filter((why) => why !== 'the fault is healed before it is detected')).toEqual(
          [],
        );
      }
    },
  );

  test.each(ofSettings)(
    '$name changes one option of its scenarios, and the options are still valid together',
    ({ name, scenarios, settings }) => {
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

// A stored result stays valid when the gate's rules change, so check the current rules here.
test.each(harmless.filter((one) => ofFiles.includes(one)))(
  'nothing in the files of $name keeps it from passing',
  (mutation) => {
    const { outlook } = prepareMutation(resolveMutation(mutation, known), {
      pairs: 1,
      seed: 1,
      margin: defaultMargin,
      budgetMs: undefined,
      again: '',
      reports: folder,
      run: {},
    });
    expect(outlook.plan.outOfSight).toEqual([]);
  },
);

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
