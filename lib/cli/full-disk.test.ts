import {
  existsSync,
  globSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { basename, join } from 'node:path';
import Docker from 'dockerode';
import { afterEach, describe, expect, test } from 'vitest';
import { takeWriteError, writeError } from '../core/errors/write-errors.ts';
import { type SmallDisk, smallDisk } from '../core/testing/small-disk.ts';
import { temporaryFolder } from '../core/testing/temporary-folder.ts';
import { describeError } from '../core/text/describe-error.ts';
import { kill } from '../faults/process/kill.ts';
import type { Phase } from '../history/history.ts';
import { nothingLost } from '../judge/measures/assertions.ts';
import type { Scenario } from '../model/scenario/scenario.ts';
import { at } from '../model/scenario/schedule.ts';
import { role } from '../model/scenario/target.ts';
import { type RecordedRun, recordRun } from '../run/record-run.ts';
import { reportRun } from '../run/report-run.ts';
import { namedScenarios } from '../run/selection/from-arguments.ts';
import { judgeFile } from '../run/store/judge-file.ts';
import { toyPlatform } from '../testing/simulated/run-in-memory.ts';
import { healthySettings, ToyCluster } from '../testing/simulated/toy-cluster.ts';
import { toyTopology } from '../testing/simulated/toy-system.ts';
import { virtualClock } from '../testing/simulated/virtual-clock.ts';
import { runToyShard } from '../tools/shards/testing/toy-shards.ts';
import { set } from '../workloads/set.ts';
import { runInProcess } from './testing/run-in-process.ts';

// Tests a reports folder that is full or read-only. full-disk.docker.test.ts does so with containers.

const FULL = 'the disk is full (ENOSPC)';
const READ_ONLY = 'the file system is read-only (EROFS)';
const NO_INODES = 'the disk has no free inodes (ENOSPC)';
const TEN_HOURS_MS = 36_000_000;
const quiet = { env: {} };

const refusals: [why: string, refuse: (disk: SmallDisk) => void][] = [
  [FULL, (disk) => disk.fill()],
  [READ_ONLY, (disk) => disk.makeReadOnly()],
  [NO_INODES, (disk) => disk.leaveInodes(0)],
];

afterEach(() => void takeWriteError());

test.for([
  ['EDQUOT', 'the disk quota is exceeded (EDQUOT)'],
  ['EACCES', 'permission is denied (EACCES)'],
  ['EIO', 'as the kernel says'],
])('the message for %s names the folder and the cause', ([code, why]) => {
  const cause = Object.assign(new Error('as the kernel says'), { code });
  expect(writeError('/reports/a.json', cause).message).toBe(
    `cannot write a.json in /reports: ${why}`,
  );
});

test('a full disk is no bug, whatever was being written', () => {
  const cause = Object.assign(new Error('no space'), {
    code: 'ENOSPC',
    syscall: 'open',
    path: '/cache/a',
  });
  expect(describeError(cause)).toMatchObject({
    code: 'NOT_WRITTEN',
    message: `cannot write /cache/a: ${FULL}`,
  });
});

test('a gate whose history would not fit is named by its dry run', async (context) => {
  const disk = smallDisk(context);
  disk.fill();
  const candidate = temporaryFolder({ 'redis/redis.conf': 'hz 20\n' });
  const gate = ['gate', '--candidate', candidate, '--topology', 'redis', '--reports', disk.path];
  const env = { DOCKER_HOST: 'unix:///nonexistent/docker.sock' };
  const { stderr } = await runInProcess([...gate, '--dry-run'], { env });
  expect(stderr).toContain(`does not fit on the disk of ${disk.path}: 0 MiB available`);
});

describe('a run', () => {
  test('does not start, and leaves no folder, if its history does not fit', async (context) => {
    const disk = smallDisk(context);
    disk.fill();
    await expect(toyRun(disk.path)).rejects.toThrow(
      `does not fit on the disk of ${disk.path}: 0 MiB available, about 1 MiB needed`,
    );
    disk.free();
    await expect(toyRun(disk.path, { faultAtMs: TEN_HOURS_MS })).rejects.toThrow(
      '8 MiB available, about 1.4 GiB needed',
    );
    expect(readdirSync(disk.path)).toEqual([]);
  });

  test.for(refusals.filter(([why]) => why !== FULL))(
    'does not start, and leaves no folder, if %s',
    async ([why, refuse], context) => {
      const disk = smallDisk(context);
      refuse(disk);
      await expect(toyRun(disk.path)).rejects.toMatchObject({
        code: 'NOT_WRITTEN',
        message: expect.stringContaining(why),
      });
      expect(globSync('*-toy', { cwd: disk.path })).toEqual([]);
    },
  );

  test.for([1, 2, 3, 4])('does not start with %i free inodes', async (count, context) => {
    const disk = smallDisk(context);
    disk.leaveInodes(count);
    await expect(toyRun(disk.path)).rejects.toThrow(NO_INODES);
    expect(globSync('*-toy', { cwd: disk.path })).toEqual([]);
  });

  test.for(['form', 'chaos'] as const)(
    'of ten hours stops as an error if the disk fills in the phase %s',
    async (phase, context) => {
      const disk = smallDisk(context);
      const recorded = await toyRun(disk.path, { faultAtMs: TEN_HOURS_MS, [phase]: disk.fill });
      const { report, folder } = await reportRun(recorded, quiet);
      expect(report.verdict).toMatchObject({
        kind: 'error',
        because: expect.stringContaining(`in ${folder}: ${FULL}`),
      });
      expect(report.history.events.of('injected')).toEqual([]);
      expect(readFileSync(join(folder, 'history.jsonl'), 'utf8')).toMatch(/\}\n$/);
    },
  );

  test('has its whole history and its reports if removing its cluster frees space', async (context) => {
    const disk = smallDisk(context);
    const recorded = await toyRun(disk.path, {
      faultAtMs: TEN_HOURS_MS,
      chaos: disk.fill,
      onEnd: disk.free,
    });
    const { report, files, folder } = await reportRun(recorded, quiet);
    expect(report.verdict.because).toContain(FULL);
    expect((await judgeFile(join(folder, 'history.jsonl'))).verdict).toEqual(report.verdict);
    expect(JSON.parse(readFileSync(files.json, 'utf8')).verdict).toBe('error');
  });

  test('keeps its verdict if the disk fills during the final reads, and stores no pass', async (context) => {
    const disk = smallDisk(context);
    const recorded = await toyRun(disk.path, { final: disk.fill });
    disk.free();
    const { report, files, writeError } = await reportRun(recorded, quiet);
    expect(report.verdict.kind).toBe('pass');
    expect(writeError?.message).toContain(FULL);
    expect(takeWriteError()).toBe(writeError);
    expect(existsSync(files.json)).toBe(false);
  });

  test.for(refusals)(
    'keeps its verdict, and gets no file, if by then %s',
    async ([why, refuse], context) => {
      const disk = smallDisk(context);
      const recorded = await toyRun(disk.path);
      const before = readdirSync(recorded.folder);
      refuse(disk);
      const { report, writeError } = await reportRun(recorded, quiet);
      expect(report.verdict.kind).toBe('pass');
      expect(writeError?.message).toBe(`cannot write report.html in ${recorded.folder}: ${why}`);
      expect(readdirSync(recorded.folder)).toEqual(before);
    },
  );

  test('does not leave `latest` pointing to an earlier run', async (context) => {
    const disk = smallDisk(context);
    const recorded = await toyRun(disk.path);
    symlinkSync('.', join(disk.path, 'latest'));
    disk.leaveInodes(0);
    await reportRun(recorded, quiet);
    expect(readdirSync(disk.path)).not.toContain('latest');
  });
});

describe.for(refusals)('if %s', ([why, refuse]) => {
  test.for([
    ['report', ['reports/latest'], 'pass'],
    ['trend', [], '1 pass'],
    ['trend', ['--rebuild'], ''],
    ['bundle', ['reports/latest'], ''],
  ] as const)(
    '%s %j prints what it knows, exits with 3, and changes no file',
    async ([command, words, printed], context) => {
      const disk = smallDisk(context);
      await reportRun(await toyRun(join(disk.path, 'reports')), quiet);
      rmSync(join(disk.path, 'reports', 'runs.index'), { force: true });
      refuse(disk);
      const before = filesIn(disk.path);
      const { status, stdout, stderr } = await runInProcess([command, ...words], {
        cwd: disk.path,
      });
      expect(stderr).toContain(why);
      expect(stderr).toContain(` in ${disk.path}`);
      expect(stdout).toContain(printed);
      expect(status).toBe(3);
      expect(filesIn(disk.path)).toEqual(before);
    },
  );

  test('a gate starts nothing, and exits with 3', async (context) => {
    const disk = smallDisk(context);
    refuse(disk);
    const candidate = temporaryFolder({ 'redis/redis.conf': 'maxmemory 1gb\n' });
    const words = ['gate', '--candidate', candidate, '--json'];
    const { status, stdout } = await runInProcess([...words, '--reports', disk.path], {
      env: { DOCKER_HOST: 'unix:///nonexistent/docker.sock' },
    });
    expect(JSON.parse(stdout).error.message).toContain(why);
    expect(status).toBe(3);
  });
});

test('a report that cannot be written does not hide the verdict or the other reports', async () => {
  const { folder } = await toyRun(temporaryFolder());
  mkdirSync(join(folder, 'report.html'));
  const { status, stdout, stderr } = await runInProcess(['report', folder, '--json']);
  expect(JSON.parse(stdout).verdict).toBe('pass');
  expect(stderr).toContain(`cannot write report.html in ${folder}: EISDIR`);
  expect(status).toBe(3);
  expect(existsSync(join(folder, 'results.json'))).toBe(true);
  expect(globSync('report.html.*', { cwd: folder })).toEqual([]);
});

test('merge prints its verdict on a full disk, and leaves no half of a run', async (context) => {
  const disk = smallDisk(context);
  const shards = temporaryFolder();
  const { report } = await reportRun(await toyRun(temporaryFolder()), quiet);
  await runToyShard({
    reports: shards,
    shard: { index: 1, count: 1 },
    trials: 1,
    reportOf: () => report,
  });
  disk.fill();
  const { status, stdout, stderr } = await runInProcess([
    'merge',
    shards,
    '--json',
    '--reports',
    disk.path,
  ]);
  expect(JSON.parse(stdout).verdict).toBe('pass');
  expect(stderr).toContain(FULL);
  expect(status).toBe(3);
  expect(readdirSync(disk.path).toSorted()).toEqual(['filler', expect.stringMatching(/^merge-/)]);
});

test('trend --keep makes room on a full disk, and stores a run before it removes that', async (context) => {
  const disk = smallDisk(context);
  const { folder: elsewhere } = await reportRun(await toyRun(join(disk.path, 'elsewhere')), quiet);
  const stored = await reportRun(await toyRun(disk.path), quiet);
  await reportRun(await toyRun(disk.path), quiet);
  const unstored = join(disk.path, basename(elsewhere));
  renameSync(elsewhere, unstored);
  const results = JSON.parse(readFileSync(join(unstored, 'results.json'), 'utf8'));
  writeFileSync(
    join(unstored, 'results.json'),
    JSON.stringify({ ...results, title: 'x'.repeat(5_000) }),
  );
  disk.fill();
  const { status, stderr } = await runInProcess(['trend', '--keep', '1', '--reports', disk.path]);
  expect({ status, stderr }).toEqual({ status: 0, stderr: '' });
  expect([stored.folder, unstored].map((folder) => existsSync(folder))).toEqual([false, false]);
  expect(readFileSync(join(disk.path, 'runs.jsonl'), 'utf8')).toContain(basename(unstored));
});

/** The contents of all files below a folder by path, without the cache of the store. */
const filesIn = (folder: string): Record<string, string> =>
  Object.fromEntries(
    readdirSync(folder, { recursive: true, withFileTypes: true })
      .filter((entry) => entry.isFile() && !['filler', 'runs.index'].includes(entry.name))
      .map(({ parentPath, name }) => join(parentPath, name))
      .map((path) => [path, readFileSync(path, 'utf8')]),
  );

/** What happens at the start of a phase, and at the end of the run. */
interface ToyRunOptions extends Partial<Record<Phase | 'onEnd', () => void>> {
  readonly faultAtMs?: number;
}

/** Records a run of the simulated cluster, in virtual time. */
async function toyRun(
  reports: string,
  { faultAtMs = 1_000, ...hooks }: ToyRunOptions = {},
): Promise<RecordedRun> {
  // The toy cannot be written to a scenario file.
  const [wanted] = await namedScenarios(['ledger-kill'], undefined);
  if (wanted === undefined) throw new RangeError('no scenario ledger-kill');
  const clock = virtualClock();
  const cluster = new ToyCluster(['toy-1', 'toy-2', 'toy-3'], clock, healthySettings);
  const scenario: Scenario = {
    name: 'toy',
    title: 'A toy cluster loses a node',
    topology: toyTopology(cluster),
    workloads: [set({ on: 'toy' })],
    schedule: [at(faultAtMs, kill({ downFor: 5_000 }), role('primary'))],
    expect: [nothingLost],
  };
  const ended = Promise.withResolvers<void>();
  const open = () => {
    void clock.run(() => ended.promise);
    return toyPlatform({ cluster, clock });
  };
  return await recordRun(
    {
      wanted,
      scenario,
      config: {},
      medium: 'memory',
      needs: new Set(),
      skipped: undefined,
      platform: { open },
      ready: { docker: new Docker(), images: new Map(), versions: {} },
      offered: { lacking: new Map(), degrader: 'none', trials: [] },
    },
    {
      reports,
      seed: 1,
      env: { XDG_STATE_HOME: temporaryFolder() },
      watch: () => ({
        record: (event) => {
          if (event.type === 'phase') hooks[event.phase]?.();
          if (event.type !== 'end') return;
          hooks.onEnd?.();
          ended.resolve();
        },
      }),
    },
  );
}
