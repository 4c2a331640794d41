import { spawnSync } from 'node:child_process';
import {
  cpSync,
  globSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { storedLine } from '../core/history/history.ts';
import { fixtureFolder, packageFolder } from '../core/package-folder.ts';
import { runNames } from '../core/stored-names.ts';
import { reportOf } from '../core/verdict/report.ts';
import { measures } from '../judge/measures/index.ts';
import { runInMemory } from '../platforms/simulated/run-in-memory.ts';
import type { ToySettings } from '../platforms/simulated/toy-cluster.ts';
import { jsonReport } from '../report/json.ts';
import { publishRepository, userEnv, userManifest } from './testing/user-project.ts';

/** From a git URL, npm installs twice and builds in between. That takes minutes on a slow host. */
const INSTALLS_WITHIN_MS = 900_000;
const ANSWERS_WITHIN_MS = 120_000;

const quiet = ['--prefer-offline', '--no-audit', '--no-fund', '--loglevel=error'];

const suite = `import { seconds } from 'blackstart';
import { judgeFile } from 'blackstart/vitest';
import { expect, test } from 'vitest';

test.each(['sound', 'slow'])('the nightly run passed: %s', async (name) => {
  const report = await judgeFile(\`\${name}.jsonl\`);
  expect(report).toLoseNothing();
  expect(report).toRecoverWithin(seconds(2), { clock: 'all' });
});
`;

const scenario = `import { at, chaos, kill, ledger, machine, nothingLost, seconds, set } from 'blackstart';

export const mine = chaos('mine', {
  title: 'A scenario of my own',
  topology: ledger({ flush: 'before' }),
  workloads: [set({ on: 'ledger' })],
  schedule: [at(seconds(2), kill({ downFor: seconds(1) }), machine(1))],
  expect: [nothingLost],
});
`;

const misuse = `import 'blackstart/vitest';
import { expect } from 'vitest';

expect(undefined).toRecoverWithin(1, { clock: 'al' });
`;

/** A test that registers a stored run as if it had just run on this host. */
const listedRunTest = `import 'blackstart/vitest';
import { appendFileSync } from 'node:fs';
import { expect, test } from 'vitest';

test('a run is listed', () => {
  const list = process.env['BLACKSTART_RUN_LIST'];
  expect(list).toBeDefined();
  appendFileSync(list ?? '', \`\${process.cwd()}/stored\\n\`);
});
`;

const config = `import { BlackstartReporter } from 'blackstart/vitest-reporter';

export default {
  test: { include: ['told/*.test.ts'], reporters: ['default', new BlackstartReporter()] },
};
`;

const page = `import { readHistoryFile } from './node_modules/blackstart/lib/run/recording/history-file.js';
import { reportOf } from './node_modules/blackstart/lib/core/verdict/report.js';
import { measures } from './node_modules/blackstart/lib/judge/measures/index.js';
import { htmlReport } from './node_modules/blackstart/lib/report/html/index.js';

console.log(htmlReport(reportOf(await readHistoryFile('sound.jsonl'), measures)));
`;

const home = mkdtempSync(join(tmpdir(), 'blackstart-installed-'));
const project = join(home, 'project');
const installed = join(project, 'node_modules', 'blackstart');

beforeAll(async () => {
  for (const name of ['suites', 'stored', 'told']) {
    mkdirSync(join(project, name), { recursive: true });
  }
  await writeHistory('sound', {});
  await writeHistory('slow', { electionMs: 4_000 });
  write('package.json', JSON.stringify(userManifest));
  write('night.test.ts', suite);
  write('suites/mine.ts', scenario);
  write('misuse.ts', misuse);
  write('page.mjs', page);
  write('told/told.test.ts', listedRunTest);
  write('told/vitest.config.ts', config);
  await writeResults('stored');
  cpSync(fixtureFolder('released'), join(project, 'released'), { recursive: true });
  publishRepository(join(home, 'repository'));
  mustRun('npm', [
    'install',
    ...quiet,
    '--allow-git=all',
    `git+${pathToFileURL(join(home, 'repository'))}`,
    'vitest',
  ]);
}, INSTALLS_WITHIN_MS);
afterAll(() => rmSync(home, { recursive: true, force: true }));

const write = (name: string, text: string) => writeFileSync(join(project, name), text);

async function writeHistory(name: string, dials: Partial<ToySettings>): Promise<void> {
  const { history } = await runInMemory({ dials });
  const lines = [history.header, ...history.events].map(storedLine);
  write(`${name}.jsonl`, lines.join('\n'));
}

async function writeResults(folder: string): Promise<void> {
  const { history } = await runInMemory();
  const results = jsonReport(reportOf(history, measures));
  write(join(folder, 'results.json'), JSON.stringify(runNames.toStored(results)));
}

/** Runs a command in the project. Returns its output on both streams and its exit code. */
function run(program: string, args: readonly string[]) {
  const { status, stdout, stderr, error } = spawnSync(program, args, {
    cwd: project,
    env: userEnv,
    encoding: 'utf8',
    maxBuffer: 64 * 1_024 * 1_024,
    timeout: INSTALLS_WITHIN_MS,
  });
  if (error !== undefined) throw error;
  return { status, stdout, output: `${stdout}${stderr}` };
}

function mustRun(program: string, args: readonly string[]): string {
  const { status, stdout, output } = run(program, args);
  expect(status, `${program} ${args.join(' ')}: ${output}`).toBe(0);
  return stdout;
}

test(
  'installed from a git URL, it prints its commit and runs a scenario',
  () => {
    const commit = mustRun('git', ['-C', join(home, 'repository'), 'rev-parse', 'HEAD']);
    expect(mustRun('npx', ['--no', '--', 'blackstart', '--version'])).toContain(
      `(commit ${commit.slice(0, 12)})`,
    );
    runsLedgerKill();
  },
  ANSWERS_WITHIN_MS,
);

function runsLedgerKill(): void {
  expect(mustRun('npx', ['--no', '--', 'blackstart', 'run', 'ledger-kill'])).toMatch(
    /pass: all \d+ assertions/,
  );
}

test(
  'a ten-line suite in a user’s project evaluates stored histories',
  () => {
    const { status, output } = run('npx', ['--no', '--', 'vitest', 'run', 'night']);
    expect(output).toContain('1 failed | 1 passed');
    expect(output).toContain('FAIL  night.test.ts > the nightly run passed: slow');
    expect(output).toContain('toy-kill: expected to recover within 2.00 s (rto.all)');
    expect(output).toContain('kill on toy-1');
    expect(status).toBe(1);
  },
  ANSWERS_WITHIN_MS,
);

test(
  'a run of its suites ends with the matrix',
  () => {
    const output = mustRun('npx', [
      '--no',
      '--',
      'vitest',
      'run',
      '--config',
      'told/vitest.config.ts',
    ]);
    expect(output).toMatch(/✓ 1 pass +│ toy-kill +│ toy[\s\S]*1 run: ✓ 1 pass/);
  },
  ANSWERS_WITHIN_MS,
);

test(
  'the command line finds its own suites, and those of the project',
  () => {
    expect(mustRun('npx', ['--no', '--', 'blackstart', 'list'])).toContain('galera-kill');
    const own = mustRun('npx', ['--no', '--', 'blackstart', 'list', '--suites', 'suites']);
    expect(own).toMatch(/^ledger:\n {2}mine {2}A scenario of my own/);
    expect(run('npx', ['--no', '--', 'blackstart', 'judge', 'slow.jsonl']).status).toBe(1);
  },
  ANSWERS_WITHIN_MS,
);

test(
  'a custom product is found in the folder that defines it',
  () => {
    cpSync(join(packageFolder, 'examples', 'etcd'), join(project, 'etcd'), { recursive: true });
    const words = ['run', '--dry-run', '--suites', 'etcd', 'etcd-kill'];
    expect(mustRun('npx', ['--no', '--', 'blackstart', ...words])).toContain(
      'etcd-1, etcd-2, etcd-3',
    );
  },
  ANSWERS_WITHIN_MS,
);

test(
  'the types accept correct code and reject wrong code',
  () => {
    const tsc = [
      join(packageFolder, 'node_modules', 'typescript', 'bin', 'tsc'),
      '--noEmit',
      '--strict',
      '--target',
      'es2024',
      '--module',
      'nodenext',
    ];
    const released = globSync('released/*/program/*.ts', { cwd: project });
    expect(released).toContain('released/fe39ce9/program/suite.ts');
    const checked = run(process.execPath, [...tsc, 'night.test.ts', 'suites/mine.ts', ...released]);
    // That line has wrong arguments also for its own release, and released files are never changed.
    expect(checked.output.match(/^.*error TS\d+/gm), checked.output).toEqual([
      'released/f013e36/program/suite.ts(35,29): error TS2554',
      'released/f013e36/program/suite.ts(35,68): error TS2345',
      'released/f013e36/program/suite.ts(35,75): error TS2345',
    ]);
    const { status, output } = run(process.execPath, [...tsc, 'misuse.ts']);
    expect(output).toMatch(/misuse.ts\(4,40\): error TS\d+: .*'"al"'/);
    expect(status).not.toBe(0);
  },
  ANSWERS_WITHIN_MS,
);

test(
  'an HTML report is built from the packaged files',
  () => {
    const html = mustRun(process.execPath, ['page.mjs']);
    expect(html).toMatch(/^<!doctype html>/i);
    expect(html).toContain('toy-kill');
  },
  ANSWERS_WITHIN_MS,
);

test.each(['images', 'fixtures/galera'])('%s are those of the checkout, modes included', (name) => {
  expect(filesOf(join(installed, name))).toEqual(filesOf(join(packageFolder, name)));
});

test(
  'the tarball of `npm run package` has the same files and runs too',
  () => {
    const fromGit = filesOf(installed);
    mustRun(process.execPath, [join(packageFolder, 'bin', 'build.js'), join(home, 'package')]);
    const [tarball = ''] = mustRun('npm', ['pack', '--silent', join(home, 'package')]).split('\n');
    mustRun('npm', ['install', ...quiet, join(project, tarball)]);
    expect(filesOf(installed)).toEqual(fromGit);
    runsLedgerKill();
  },
  INSTALLS_WITHIN_MS,
);

/** The files of a folder, with whether they may be executed. */
function filesOf(folder: string): readonly string[] {
  return readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .map((name) => ({ name, entry: statSync(join(folder, name)) }))
    .filter(({ entry }) => entry.isFile())
    .map(({ name, entry }) => `${name} ${(entry.mode & 0o111) !== 0 ? 'runs' : 'is read'}`)
    .toSorted();
}
