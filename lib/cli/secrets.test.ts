import { cpSync, globSync, readFileSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import Docker from 'dockerode';
import { afterEach, expect, test, vi } from 'vitest';
import { readLayer } from '../configuration/read/read-layer.ts';
import { temporaryFolder } from '../core/testing/temporary-folder.ts';
import { addSecrets, forgetSecrets } from '../core/text/known-secrets.ts';
import { removeUnmasked } from '../core/user-files/unmasked-copies.ts';
import { defaultMargin } from '../gate/plan/margin.ts';
import { prepareGate } from '../gate/prepare/files-gate.ts';
import { baselineStore } from '../gate/run/baseline-store.ts';
import type { GateRun } from '../gate/verdict/gate-run.ts';
import { planRun } from '../run/plan-run.ts';
import { configured, prepareRun } from '../run/prepare-run.ts';
import { recordRun } from '../run/record-run.ts';
import { withLogFiles } from '../run/recording/log-files.ts';
import { reportRun } from '../run/report-run.ts';
import { readScenario } from '../scenario/files/read-scenario.ts';
import { bundleRun } from '../tools/replay/bundle-run.ts';
import { currentSetUp } from '../tools/replay/current-set-up.ts';
import { differencesOf } from '../tools/replay/differences.ts';
import { readStoredRun } from '../tools/replay/stored-run.ts';
import { inputFor } from '../tools/shards/remote/input.ts';
import { openRemoteJob } from '../tools/shards/remote/remote-job.ts';
import { readShard, writeShard } from '../tools/shards/shard-file.ts';

// secrets.docker.test.ts does the same for a project that really runs.

afterEach(() => {
  vi.unstubAllEnvs();
  forgetSecrets();
});

/** Each has the prefix `Zq`. */
const PLANTED = ['Zq1step-77aa', 'Zq2word-77aa', 'Zq3conf-77aa', 'Zq4url@77aa', 'Zq5key-77aa'];

const PROJECT = {
  'kill.yaml': `
name: kill
title: A node is killed
topology: redis-sentinel
workloads: [{ set: { on: redis } }]
setup: [{ step: { exec: { command: redis-cli -a Zq1step-77aa ping; echo Zq3conf-77aa } }, target: { machine: 1, service: redis } }]
schedule:
  - { at: 1s, step: { exec: { command: [mariadb, -pZq2word-77aa] } }, target: { machine: 1, service: redis } }
  - { at: 2s, fault: { kill: { downFor: 1s } }, target: { role: primary } }
expect: [nothing-lost]
`,
  'redis/redis-own.conf': 'proc-title-template "{title} token=Zq3conf-77aa"\n',
  'redis/before-start': 'curl https://app:Zq4url%4077aa@example.org/\n',
};

/** A folder for reports, and the private cache. */
function places(): Readonly<Record<'reports' | 'cache', string>> {
  const cache = temporaryFolder();
  vi.stubEnv('XDG_CACHE_HOME', cache);
  return { reports: temporaryFolder(), cache };
}

const filesWithSecrets = (folder: string): readonly string[] =>
  globSync('**', { cwd: folder }).filter((name) => {
    if (!statSync(join(folder, name)).isFile()) return false;
    const bytes = readFileSync(join(folder, name));
    return /Zq\d[a-z]{3}/.test(String(name.endsWith('.gz') ? gunzipSync(bytes) : bytes));
  });

/** A run that starts nothing, and whose error and log quote every secret without a hint of what it is. */
async function plantedRun(reports: string) {
  const project = temporaryFolder(PROJECT);
  const wanted = readScenario(join(project, 'kill.yaml'));
  const config = { redis: join(project, 'redis') };
  const scenario = configured(wanted, { config });
  const line = `refused ${PLANTED.slice(0, 4).join(' ')}`;
  const { folder } = await recordRun(
    {
      wanted,
      scenario,
      config,
      medium: 'memory',
      needs: new Set(),
      skipped: { code: 'CAPABILITY', message: line, hint: line },
      ready: { docker: new Docker(), images: new Map(), versions: {} },
      offered: { lacking: new Map(), degrader: 'none', trials: [] },
    },
    { reports },
  );
  {
    await using logs = withLogFiles({ record: () => {} }, folder, scenario.topology, () => {});
    logs.record({ t: 1, type: 'log', machine: 'redis-1', service: 'redis', line });
  }
  await reportRun({ folder }, { env: {} });
  return { folder, wanted };
}

test('no file of a run or of its bundle has a secret of its steps or its configuration', async () => {
  const { reports } = places();
  const { folder } = await plantedRun(reports);
  await bundleRun(folder, join(reports, 'bundle.tar.gz'));
  expect(filesWithSecrets(reports)).toEqual([]);
  expect(readFileSync(join(folder, 'redis-1-redis.log'), 'utf8')).toContain('refused *** *** ***');
});

test('a masked scenario is replayed with its secrets on its host, and is refused elsewhere', async () => {
  const { reports, cache } = places();
  const { folder, wanted } = await plantedRun(reports);
  forgetSecrets();
  const stored = await readStoredRun(folder);
  expect(stored.scenario).toMatchObject({ setup: wanted.setup, schedule: wanted.schedule });
  expect(differencesOf(stored.report.history.header, currentSetUp(stored), 'known')).toEqual([]);

  const elsewhere = temporaryFolder();
  cpSync(folder, elsewhere, { recursive: true });
  const masked = readScenario(join(elsewhere, 'scenario.yaml'));
  await expect(prepareRun(masked)).rejects.toThrow('found them masked');
  await expect(planRun(masked)).rejects.toThrow('found them masked');

  const copies = join(cache, 'blackstart', 'unmasked');
  expect(filesWithSecrets(copies)).toHaveLength(1);
  rmSync(folder, { recursive: true });
  removeUnmasked('orphans');
  expect(filesWithSecrets(copies)).toEqual([]);
});

test.for([
  [
    'a password',
    { 'redis/redis.conf': 'hz 20\nproc-title-template "{title} token=Zq3conf-77aa"\n' },
  ],
  ['a script', { 'redis/redis.conf': 'hz 20\n', 'redis/before-start': 'echo Zq5key-77aa\n' }],
] as const)('the runs of a gate get files with %s from outside the reports', ([, files]) => {
  const { reports } = places();
  const scenario = readScenario(join(temporaryFolder(PROJECT), 'kill.yaml'));
  const { armOf } = prepareGate({
    scenarios: [scenario],
    baseline: { kind: 'own' },
    candidate: readLayer('--candidate', temporaryFolder(files)),
    budgetMs: undefined,
    reports,
    again: '',
    pairs: 1,
    seed: 1,
    margin: defaultMargin,
  });
  const { config = {} } = armOf({ scenario: 'kill', arm: 'candidate' });
  expect(filesWithSecrets(config['redis'] ?? '')).toHaveLength(1);
  expect(filesWithSecrets(reports)).toEqual([]);
});

test('results with a digest are still trusted once they are masked', () => {
  const { reports } = places();
  addSecrets(PLANTED);
  writeShard(reports, {
    format: 'blackstart-shard',
    version: 1,
    command: 'explore',
    shard: { index: 1, count: 1 },
    job: {},
    host: 'a',
    owner: 'a',
    startedAt: new Date(0).toISOString(),
    durationMs: 1,
    results: { because: 'got Zq1step-77aa' },
  });
  const store = baselineStore(reports);
  const run = { scenario: 'a', verdict: 'pass', because: 'got Zq1step-77aa', samples: [] };
  store.write(run as Partial<GateRun> as GateRun, {}, 0);
  expect(filesWithSecrets(reports)).toEqual([]);
  expect(readShard(reports)).toMatchObject({ results: { because: 'got ***' } });
  expect(store.read('a', {})).toMatchObject({ because: 'got ***' });
});

test('the copy of the project that other hosts get is not among the reports', async () => {
  const { reports } = places();
  const input = { ...inputFor([], reports), files: ['lib/cli/secrets.test.ts'] };
  using job = await openRemoteJob({ words: ['run'], count: 1 }, { input, reports });
  expect(filesWithSecrets(job.outbox)).toEqual(['input.tar']);
  expect(filesWithSecrets(reports)).toEqual([]);
});
