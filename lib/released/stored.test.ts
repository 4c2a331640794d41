import { cpSync, globSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { fixtureFolder } from '../core/package-folder.ts';
import { gateJson } from '../gate/report/json.ts';
import { literalGate } from '../gate/testing/literal-gate.ts';
import { rehearsed } from '../gate/testing/simulated-gate.ts';
import { runNames } from '../history/stored-names.ts';
import { measures } from '../judge/measures/index.ts';
import { reportOf } from '../judge/verdict/report.ts';
import { jsonReport } from '../report/json.ts';
import { trendJson } from '../report/trend/json.ts';
import { planRun } from '../run/plan-run.ts';
import { readHistoryFile } from '../run/recording/history-file.ts';
import { namedScenarios } from '../run/selection/from-arguments.ts';
import { regenerateReports } from '../run/store/regenerate.ts';
import { readStore, rebuildStore } from '../run/store/run-store.ts';
import { writeTrend } from '../run/store/write-trend.ts';
import { readStoredRun } from '../tools/replay/stored-run.ts';

/**
 * Everything that a release stored can still be read in full. The files are in fixtures/released.
 */
const released = fixtureFolder('released');
const releases = globSync('*/runs.jsonl', { cwd: released }).map(dirname);

let reports = '';
beforeEach(() => {
  reports = mkdtempSync(join(tmpdir(), 'blackstart-released-'));
});
afterEach(() => rmSync(reports, { recursive: true }));

const readJson = (...path: readonly string[]) => JSON.parse(readFileSync(join(...path), 'utf8'));

/** Sentences for people may be reworded, but the numbers in a reason or a note must stay. */
const withoutWording = (json: string) =>
  JSON.parse(json, (key, value) => {
    if (key === 'summary') return typeof value;
    return ['because', 'note'].includes(key) ? value.match(/\d[\d.,]*\d|\d/g) : value;
  });

/** A stored command is shown as it is typed today. */
const withoutNpx = (json: string): string => json.replaceAll('"npx blackstart ', '"blackstart ');

/**
 * Results that a release got wrong, as replacements in its JSON. In this run, one operation failed
 * 10 s after the heal, which is no failover of 23.6 s. The first lost write came 4 ms before the fault.
 * The one stale read lacked only lost writes, which have no lag.
 */
const CORRECTED: Readonly<Record<string, readonly (readonly [RegExp, string])[]>> = {
  f013e36: [
    [/"outages":\[.*?"way":"the primary".*?\]\}\],/g, ''],
    [/"value":23597.017,"resolution":27.351/g, '"value":24.354,"resolution":41.053'],
    [/"value":23554.288,"resolution":[\d.]+/g, '"value":23558.405,"resolution":46.378'],
    [/rpo is 23.55 s/g, 'rpo is 23.56 s'],
    [/; worst lag: 0 ms/g, ''],
  ],
  // Its old primary returned with that role, and took no write.
  '7e07913': [[/, but a split brain lasted 10.10 s \(redis\)|"damage":\[.*?\],/g, '']],
};

const corrected = (release: string, results: unknown): string =>
  (CORRECTED[release] ?? []).reduce(
    (json, [wrong, right]) => json.replaceAll(wrong, right),
    JSON.stringify(results),
  );

const FAULT_WORDS: Readonly<Record<string, string>> = {
  f013e36: 'Traffic between',
  '649d2f8': 'lost power for',
};

test('every release is tested', () => {
  expect(releases.toSorted()).toEqual(['60cb6c9', '649d2f8', '7e07913', 'f013e36', 'fe39ce9']);
});

test('a run whose stored scenario has keys and numbers that a file may no longer have can be repeated', async () => {
  cpSync(join(released, 'fe39ce9', 'run'), reports, { recursive: true });
  const file = join(reports, 'scenario.yaml');
  const stored = readFileSync(file, 'utf8')
    .replace('ratePerSecond: 200', 'lanes: 3')
    .replace('at: 2s', 'at: 2000.5')
    .replace('no-phantoms', '{ measure: rto.all, atMost: 2550.5, ofBlow: 1 }');
  writeFileSync(file, stored);
  expect((await readStoredRun(reports)).scenario).toMatchObject({
    workloads: [{ lanes: 3 }],
    schedule: [{ when: { atMs: 2000.5 } }],
    expect: [{}, { atMost: 2550.5, blow: 0 }],
  });
});

describe.each(releases)('%s', (name) => {
  const release = join(released, name);

  test('a stored history gets the same findings as at the release', async () => {
    const history = await readHistoryFile(join(release, 'run', 'history.jsonl'));
    // No release has this measure yet.
    const asReleased = measures.filter((measure) => measure.name !== 'downtime');
    const today = JSON.stringify(jsonReport(reportOf(history, asReleased)));
    const then = corrected(name, readJson(release, 'run', 'results.json'));
    const [is, was] = [today, withoutNpx(then)].map(withoutWording);
    // The verdict's reason may go on with its subject and the damage of the run.
    const because = was.because && is.because.slice(0, was.because.length);
    expect({ ...is, because }).toMatchObject(was);
  });

  test('a stored run can be repeated', async () => {
    const { asked } = await readStoredRun(join(release, 'run'));
    expect(asked.scenario).toBe(readJson(release, 'run', 'results.json').scenario);
  });

  test('the page of a stored run can be generated again', async () => {
    const folder = join(reports, 'run');
    cpSync(join(release, 'run'), folder, { recursive: true });
    const { run, title, verdict } = readJson(release, 'run', 'results.json');
    const { html, report } = await regenerateReports(folder);
    expect(report?.verdict.kind).toBe(verdict);
    for (const words of [run, title, FAULT_WORDS[name] ?? 'was killed for'])
      expect(readFileSync(html, 'utf8')).toContain(words);
  });

  test('the scenario of a stored run can be planned, and matches the run', async () => {
    const [scenario, ...more] = await namedScenarios(
      [join(release, 'run', 'scenario.yaml')],
      undefined,
    );
    expect(more).toEqual([]);
    if (scenario === undefined) throw new Error('no scenario');
    const env = { DOCKER_HOST: 'unix:///nonexistent/docker.sock' };
    const {
      topology,
      workloads,
      schedule,
      expect: limits,
    } = (await planRun(scenario, { env })).header;
    const { header } = await readHistoryFile(join(release, 'run', 'history.jsonl'));
    expect({ topology, workloads, schedule, expect: limits }).toMatchObject({
      // RabbitMQ's default version is 3.13. The changelog has the upgrade step.
      topology: JSON.parse(JSON.stringify(header.topology).replaceAll('"3.10"', '"3.13"')),
      workloads: header.workloads,
      schedule: header.schedule,
      expect: header.expect,
    });
  });

  test('the store of all runs is read in full, listed on the trend page, and can be rebuilt', () => {
    cpSync(join(release, 'runs.jsonl'), join(reports, 'runs.jsonl'));
    const store = readStore(reports);
    const lines = readFileSync(join(release, 'runs.jsonl'), 'utf8').trim().split('\n');
    // Runs are stored as they end, and read in the order of their start.
    const stored = lines
      .map((line) => JSON.parse(withoutNpx(line)))
      .toSorted((one, other) => one.results.startedAt.localeCompare(other.results.startedAt));
    expect(store).toMatchObject({ damage: [], added: [] });
    expect(stored).toMatchObject(runNames.toStored(store.runs));
    const { trend, html } = writeTrend(reports, store);
    expect(trendJson(trend)).toMatchObject({ runs: stored.length });
    for (const { results } of stored) {
      expect(readFileSync(html, 'utf8')).toContain(results.scenario);
    }
    expect(rebuildStore(reports).runs).toEqual(store.runs);
  });

  test('a program that reads a released gate.json can read the current one', () => {
    const gates = [gateWithEveryField(), passedProjectGate()].map(gateJson);
    const has = new Map(gates.flatMap((one) => [...fieldsOf(JSON.parse(JSON.stringify(one)))]));
    const gone = [...fieldsOf(readJson(release, 'gate.json'))].filter(
      ([path, type]) => !has.has(path) || !isSame(type, has.get(path)),
    );
    expect(gone).toEqual([]);
  });
});

/** A gate in which every optional field is set and no list is empty. */
function gateWithEveryField() {
  const { judgement, plan, runs } = literalGate();
  const ofSystem = judgement.comparisons.map((one) => ({ ...one, subject: { system: 'galera' } }));
  const flush = (value: string, loses: string) => ({
    system: 'galera',
    knob: 'flush',
    value,
    loses,
    extent: 'some' as const,
  });
  const settings = [{ where: 'galera: a', byDefault: 'before', before: '1', after: '2' }] as const;
  return literalGate({
    settings,
    syntax: [{ checker: 'mariadbd --help --verbose', status: 'valid', errors: [] }],
    plan: {
      ...plan,
      changed: settings,
      sampling: plan.sampling.map((one) => ({ ...one, topology: 'galera' })),
      outOfSight: ['flush 1 -> 0: no run has shown it'],
    },
    durability: [
      { system: 'galera', knob: 'flush', before: flush('1', 'nothing'), after: flush('0', '1 s') },
    ],
    judgement: {
      ...judgement,
      comparisons: [...judgement.comparisons, ...ofSystem],
      unshown: [
        {
          scenario: 'galera-kill',
          takes: 'sample',
          isUrgent: false,
          why: 'galera-kill had 1 run of the candidate',
        },
      ],
      evidence: runs.map((run) => ({ run, words: '4 acknowledged writes are lost' })),
    },
  });
}

/** The fields that only a pass or the gate of a project has. */
function passedProjectGate() {
  const { judgement, plan, runs } = gateWithEveryField();
  const rehearsal = { name: 'rehearsal', limits: [], canRun: true, stores: ['db'] };
  const rehearsals = runs.map((run) => ({
    ...run,
    scenario: rehearsal.name,
    conditions: 'no load',
    restarted: ['db/db'],
    folder: 'reports/a-run',
    rehearsal: { ...rehearsed(), downtime: [{ workload: 'set', ms: 1 }] },
  }));
  return literalGate({
    runs: rehearsals,
    plan: {
      ...plan,
      isProject: true,
      retired: [],
      rehearsals: [{ ...rehearsal, filledByGate: [], caches: [], unchecked: {} }],
      sampling: plan.sampling.map((one) => ({
        ...one,
        faults: one.faults.map((fault) => ({ ...fault, isSoak: true })),
      })),
    },
    judgement: {
      ...judgement,
      kind: 'pass',
      rates: judgement.rates.map((one) => ({ ...one, subject: { system: 'db' } })),
    },
  });
}

/** Every field with its type, as `.runs[].seed` a number; all entries of a list are one. */
function fieldsOf(value: unknown, path = ''): ReadonlyMap<string, string> {
  if (value === null) return new Map([[path, 'null']]);
  if (typeof value !== 'object') return new Map([[path, typeof value]]);
  const inner = Array.isArray(value)
    ? value.map((one) => fieldsOf(one, `${path}[]`))
    : Object.entries(value).map(([name, one]) => fieldsOf(one, `${path}.${name}`));
  return new Map([[path, 'object'], ...inner.flatMap((one) => [...one])]);
}

/** A field that is null in one file may have a value in another one. */
const isSame = (then: string, today: string | undefined): boolean =>
  then === today || then === 'null' || today === 'null';
