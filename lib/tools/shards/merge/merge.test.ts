import {
  cpSync,
  globSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  readlinkSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import * as fc from 'fast-check';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { runInProcess } from '../../../cli/testing/run-in-process.ts';
import { seededRandom } from '../../../core/async/random.ts';
import { temporaryFolder } from '../../../core/testing/temporary-folder.ts';
import { VerdictWithoutRuns } from '../../../gate/diff/verdict-without-runs.ts';
import { filesVerdict } from '../../../gate/report/without-runs.ts';
import { nothingLost, rto } from '../../../judge/measures/assertions.ts';
import { measures } from '../../../judge/measures/index.ts';
import { type Report, reportOf } from '../../../judge/verdict/report.ts';
import type { VerdictKind } from '../../../judge/verdict/verdict.ts';
import { isInShard } from '../../../model/scenario/shard.ts';
import { pointLatestTo, writeReportFiles } from '../../../run/store/write.ts';
import { runInMemory } from '../../../testing/simulated/run-in-memory.ts';
import { searchInMemory } from '../../../testing/simulated/search-in-memory.ts';
import { openShard } from '../open-shard.ts';
import type { ShardFile } from '../shard-file.ts';
import { runToyShard, type ToyShardOptions } from '../testing/toy-shards.ts';
import { hostDifferences } from './host-times.ts';
import { mergeShards } from './merge.ts';

const reportFor = async (options: Parameters<typeof runInMemory>[0]) =>
  reportOf((await runInMemory(options)).history, measures);
const rate = { percent: 10, confidence: 0.95 };
const [passing, failing, holding] = await Promise.all([
  reportFor({}),
  reportFor({ expect: [rto.all.atMost(1)] }),
  reportFor({ expect: [{ ...nothingLost, rate }] }),
]);
const broken: Report = {
  ...passing,
  verdict: {
    kind: 'error',
    because: 'Docker <died>',
    judgements: [],
    gaps: [],
    inconclusiveReasons: [],
  },
};

let cwd = '';
beforeEach(() => {
  cwd = mkdtempSync(join(tmpdir(), 'blackstart-merge-'));
});
afterEach(() => {
  rmSync(cwd, { recursive: true });
});

const shard = (index: number, options: Partial<ToyShardOptions> = {}) =>
  runToyShard({
    shard: { index, count: 3 },
    trials: 7,
    reports: join(cwd, 'shards', `${index}`),
    reportOf: () => passing,
    ...options,
  });
const merge = (...words: string[]) =>
  runInProcess(['merge', ...(words.length > 0 ? words : ['shards'])], { cwd });
const read = (pattern: string) =>
  readFileSync(globSync(join(cwd, pattern)).toSorted().at(-1) ?? '', 'utf8');

test('every trial belongs to exactly one shard', async () => {
  await fc.assert(
    fc.property(fc.integer({ min: 1, max: 50 }), fc.nat(2_000), (count, position) => {
      const shards = Array.from({ length: count }, (_, index) => ({ index: index + 1, count }));
      expect(shards.filter((one) => isInShard(one, position))).toHaveLength(1);
    }),
  );
});

/** As upload-artifact does with the link. */
function copyAsLatest(runs: string): void {
  const [results = ''] = globSync(join(cwd, runs, '*/results.json'));
  cpSync(dirname(results), join(dirname(results), '../latest'), { recursive: true });
}

test('a copy of a run in place of a shard’s link `latest` is no further run', async () => {
  for (const index of [1, 2, 3]) await shard(index);
  copyAsLatest('shards/1/*');
  expect((await merge()).status).toBe(0);
  expect(globSync(join(cwd, 'reports/*/results.json'))).toHaveLength(7);
});

test('such a copy in the reports is not stored, and the next run replaces it by the link', async () => {
  for (const index of [1, 2, 3]) await shard(index);
  await merge();
  copyAsLatest('reports');
  await merge();
  expect(read('reports/runs.jsonl').trimEnd().split('\n')).toHaveLength(7);
  mkdirSync(join(cwd, 'reports/next'));
  writeReportFiles(passing, join(cwd, 'reports/next'));
  pointLatestTo(join(cwd, 'reports/next'));
  expect(readlinkSync(join(cwd, 'reports/latest'))).toBe('next');
});

test('all shards give one verdict, one page and one store, also if they are merged twice', async () => {
  for (const index of [1, 2, 3]) expect(await shard(index)).toBe(0);
  await merge();
  const { status, stdout } = await merge('shards', 'shards/2');
  expect(stdout).toContain('pass: all 7 trials passed');
  expect(status).toBe(0);
  expect(read('reports/runs.jsonl').trimEnd().split('\n')).toHaveLength(7);
  expect(read('reports/merge-*/merge.html')).toContain('7 trials: 7 pass');
});

test('several scenarios end with their list, and the verdict is the last line', async () => {
  const header = { ...failing.history.header, scenario: 'slow' };
  const slow = { ...failing, history: { ...failing.history, header } };
  for (const index of [1, 2, 3])
    await shard(index, { reportOf: (position) => (position < 2 ? slow : passing) });
  expect((await merge()).stdout.trimEnd().split('\n').slice(-3)).toEqual([
    '✓ pass     toy-kill',
    expect.stringMatching(/^✕ fail +slow: 2 of 2 trials, such as: rto\.all/),
    expect.stringMatching(/^✕ fail: 2 of 7 trials/),
  ]);
});

test('a rate that no shard can show by itself is judged over all of them', async () => {
  for (const index of [1, 2, 3])
    expect(await shard(index, { trials: 29, reportOf: () => holding })).toBe(2);
  const { status, stdout } = await merge();
  expect(stdout).toMatch(/pass: .*violated in 0 of 29 trials: at most 9\.\d+ %/);
  expect(status).toBe(0);
});

describe('no pass is given if a shard', () => {
  beforeEach(async () => {
    for (const index of [1, 2]) await shard(index);
  });

  async function expectUnknown(words: RegExp) {
    const { status, stdout } = await merge();
    expect(stdout).toMatch(words);
    expect(status).toBe(2);
  }

  test('is missing', () => expectUnknown(/unknown: shard 3 of 3 is missing/));

  test('is doubled', async () => {
    await shard(3);
    cpSync(join(cwd, 'shards', '2'), join(cwd, 'shards', 'copy'), { recursive: true });
    await expectUnknown(/unknown: shard 2 is doubled \(shards\/2\/.* and shards\/copy\//);
  });

  test('did not finish', async () => {
    const reportOf = (position: number) =>
      position === 2 ? passing : Promise.reject(new Error('killed'));
    await expect(shard(3, { reportOf })).rejects.toThrow('killed');
    await expectUnknown(/unknown: shard 3 did not finish/);
  });

  test.each([
    ['is cut short', (text: string) => text.slice(0, 100)],
    ['was edited', (text: string) => text.replace('"position":2', '"position":3')],
  ])('%s', async (_, damage) => {
    await shard(3);
    const [path = ''] = globSync(join(cwd, 'shards/3/*/shard.json'));
    writeFileSync(path, damage(readFileSync(path, 'utf8')));
    await expectUnknown(/shard 3 of 3 is missing, a shard cannot be read/);
  });

  test('has lost the results of a run', async () => {
    await shard(3);
    rmSync(globSync(join(cwd, 'shards/3/*/*/results.json'))[0] ?? '');
    await expectUnknown(/shard 3 is damaged .*results.json is missing or changed/);
  });
});

test('a second attempt at a shard does not hide the failure of the first', async () => {
  for (const index of [1, 2]) await shard(index);
  expect(await shard(3, { reportOf: () => failing })).toBe(1);
  expect(await shard(3)).toBe(0);
  const { status, stdout } = await merge();
  expect(stdout).toMatch(/fail: 2 of 7 trials, such as trial 3 .*rto\.all.*shard 3 is doubled/);
  expect(status).toBe(1);
});

test('a shard with a failure and an error has failed', async () => {
  const reportOf = (position: number) => [failing, broken][position / 3] ?? passing;
  expect(await shard(1, { reportOf })).toBe(1);
});

test('a trial that ended in an error is repeated, and the verdicts beside it are kept', async () => {
  for (const index of [2, 3]) await shard(index);
  expect(await shard(1, { reportOf: (position) => (position === 3 ? broken : passing) })).toBe(3);
  expect((await merge()).status).toBe(3);
  expect(read('reports/merge-*/merge.html')).toContain('Docker &lt;died&gt;');
  const reportOf = vi.fn(() => failing);
  expect(await shard(1, { reportOf })).toBe(1);
  expect(reportOf.mock.calls).toEqual([[3]]);
  expect((await merge()).stdout).toContain('fail: 1 of 7 trials');
});

test.each(['list of scenarios', 'configuration of a', 'version of Blackstart'])(
  'shards with a different %s are refused',
  async (name) => {
    await shard(1, { job: { [name]: 'one' } });
    await shard(2, { job: { [name]: 'other' } });
    const { status, stderr } = await merge();
    expect(stderr).toContain(`found a different ${name}: one in shards/1/`);
    expect(status).toBe(64);
    expect(globSync(join(cwd, 'reports'))).toEqual([]);
  },
);

test('shards whose products report different versions are refused', async () => {
  for (const index of [1, 2]) {
    const header = { ...passing.history.header, versions: { 'version of Toy': `1.${index}` } };
    await shard(index, {
      reportOf: () => ({ ...passing, history: { ...passing.history, header } }),
    });
  }
  expect(await merge()).toMatchObject({
    status: 64,
    stderr: expect.stringContaining('a different version of Toy in toy-kill: 1.1'),
  });
});

test.each([
  ['nowhere', 'expected a folder, found none at nowhere'],
  ['.', 'found no shard.json in .'],
])('merge %s is refused', async (folder, words) => {
  expect(await merge(folder)).toMatchObject({ status: 64, stderr: expect.stringContaining(words) });
});

describe('the times of hosts', () => {
  const times = (seed: number, factorOf: (host: number) => number) => {
    const random = seededRandom(seed, 'hosts');
    return Array.from({ length: 200 }, (_, index) => ({
      host: `host-${index % 10}`,
      name: 'rto.all',
      resolutionMs: 10,
      ms: factorOf(index % 10) * (5_000 + 2_000 * random.next()),
    }));
  };

  test('a slow host is named', () => {
    expect(hostDifferences(times(1, (host) => (host === 3 ? 1.4 : 1)))).toMatchObject([
      { host: 'host-3' },
    ]);
  });

  test('hosts that are alike are rarely named', () => {
    const named = Array.from({ length: 60 }, (_, seed) =>
      hostDifferences(times(seed, () => 1)),
    ).filter(({ length }) => length > 0);
    expect(named.length).toBeLessThanOrEqual(3);
  });
});

/** A shard without a verdict ends as if its command had thrown. */
type Ending = readonly [verdict: VerdictKind, results: unknown] | undefined;

function merged(command: ShardFile['command'], ...endings: readonly Ending[]) {
  const reports = temporaryFolder();
  for (const [position, ending] of endings.entries()) {
    const shard = { index: position + 1, count: endings.length };
    using open = openShard({ command, shard, job: {}, reports, say: () => {} });
    if (ending !== undefined) open.finish(...ending);
  }
  return mergeShards([reports], reports);
}

function withoutRuns(verdict: 'pass' | 'fail' | 'unknown'): Ending {
  const because = `the files say ${verdict}`;
  const reports = filesVerdict(new VerdictWithoutRuns(verdict, because, []));
  return [verdict, { withoutRuns: reports, because }];
}

const passingTests: Ending = ['pass', { passed: 1, skipped: 0, failures: [] }];

test('shards of tests add up to one line, and keep the time of each file', () => {
  const timed = (file: string, seconds: number): Ending => [
    'pass',
    { passed: 2, skipped: 0, failures: [], fileSeconds: { [file]: seconds } },
  ];
  const { files } = merged('test', timed('a', 7), passingTests, timed('b', 90));
  expect(JSON.parse(readFileSync(files.json, 'utf8'))).toMatchObject({
    because: '5 passed, 0 failed',
    fileSeconds: { a: 7, b: 90 },
  });
});

test.for([
  ['fail', withoutRuns('fail')],
  ['unknown', withoutRuns('unknown')],
  ['error', undefined],
] as const)('a gate that needs no run in its first shard does not hide %s', ([verdict, second]) => {
  const { report, folder } = merged('gate', withoutRuns('pass'), second);
  expect(report.verdict).toBe(verdict);
  const [path = ''] = globSync(join(folder, 'gate.json'));
  expect(JSON.parse(readFileSync(path, 'utf8')).verdict).toBe(verdict);
});

test('the shards of a search give one finding for one cause', async () => {
  const ending = async (rest: number): Promise<Ending> => {
    const isOwn = (index: number) => index % 2 === rest;
    const { runs, ...found } = await searchInMemory(
      { dials: { failedWrites: 'applies' } },
      { seed: 1, runs: 20, isOwn },
    );
    const report = { ...found, machines: [], without: [] };
    return ['fail', { moves: [], runs, tried: [], report }];
  };
  const { report, folder } = merged('explore', await ending(0), await ending(1));
  const [path = ''] = globSync(join(folder, 'explore.json'));
  const { findings, runs } = JSON.parse(readFileSync(path, 'utf8'));
  expect(report).toMatchObject({ verdict: 'fail', because: expect.stringContaining('phantoms') });
  expect(findings).toMatchObject([{ status: 'confirmed', schedules: { length: 2 } }]);
  expect(runs.length).toBeGreaterThanOrEqual(2);
});

test.for(['run', 'gate', 'explore', 'compare', 'test'] as const)(
  'a shard of %s that ended without a result makes the verdict error',
  (command) => {
    expect(merged(command, undefined).report).toMatchObject({
      verdict: 'error',
      because: expect.stringMatching(/^shard 1 on .* has the verdict error: it has no results/),
    });
  },
);

test.for(['fail', 'unknown', 'error'] as const)(
  'the verdict %s of a shard is kept even if its results do not show why',
  (verdict) => {
    expect(merged('test', passingTests, [verdict, passingTests[1]]).report.verdict).toBe(verdict);
  },
);

test('an error does not hide a failure, and both are named', () => {
  const { report } = merged('gate', undefined, withoutRuns('fail'));
  expect(report.verdict).toBe('fail');
  expect(report.because).toMatch(/^the files say fail\. Also, shard \d .* has the verdict error/);
});
