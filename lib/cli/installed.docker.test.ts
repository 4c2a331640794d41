import {
  cpSync,
  globSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { fixtureFolder, packageFolder } from '../core/package-folder.ts';
import { storedLine } from '../history/history.ts';
import { runNames } from '../history/stored-names.ts';
import { measures } from '../judge/measures/index.ts';
import { reportOf } from '../judge/verdict/report.ts';
import { jsonReport } from '../report/json.ts';
import { runInMemory } from '../testing/simulated/run-in-memory.ts';
import type { ToySettings } from '../testing/simulated/toy-cluster.ts';
import { setUpCompose } from './testing/compose-examples.ts';
import { inShell, outputOf, userManifest, userPath } from './testing/user-project.ts';

// The tarball as a dependency of a user's project. global-install.docker.test.ts shows that a git URL gives the same files.

const BLACKSTART = 'npx --no -- blackstart';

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
import { reportOf } from './node_modules/blackstart/lib/judge/verdict/report.js';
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
  cpSync(fixtureFolder('released/649d2f8/program'), join(project, 'released'), { recursive: true });
  outputOf(home, `node "${packageFolder}/bin/build.js" dist && npm pack --silent ./dist`);
  outputOf(project, 'npm install ../blackstart-*.tgz vitest');
});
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

test('it prints its version, and runs a scenario', () => {
  const { version } = JSON.parse(readFileSync(join(packageFolder, 'package.json'), 'utf8'));
  expect(outputOf(project, `${BLACKSTART} --version`).split(/\s/)[0]).toBe(version);
  expect(outputOf(project, `${BLACKSTART} run ledger-kill`)).toMatch(/pass: all \d+ assertions/);
});

test('it has the files of every built-in scenario', () => {
  expect(outputOf(project, `${BLACKSTART} run --dry-run`)).toContain('control-plane-power');
});

test.for(['compose/redis', 'ansible/galera'])('its example %s passes a dry run', async (name) => {
  const { base } = await setUpCompose();
  cpSync(join(installed, 'examples'), join(project, 'examples'), { recursive: true });
  // With a cached inventory, Ansible would not be asked.
  const env = {
    PATH: userPath(),
    BLACKSTART_BASE_IMAGE: base.tag,
    XDG_CACHE_HOME: join(home, 'cache'),
  };
  expect(outputOf(join(project, 'examples', name), `${BLACKSTART} run --dry-run`, env)).toContain(
    'blackout',
  );
});

test('a ten-line suite in a user’s project evaluates stored histories', () => {
  const { status, output } = inShell(project, 'npx --no -- vitest run night');
  expect(output).toContain('1 failed | 1 passed');
  expect(output).toContain('FAIL  night.test.ts > the nightly run passed: slow');
  expect(output).toContain('toy-kill: expected to recover within 2.00 s (rto.all)');
  expect(output).toContain('kill on toy-1');
  expect(status).toBe(1);
});

test('a run of its suites ends with the matrix', () => {
  const output = outputOf(project, 'npx --no -- vitest run --config told/vitest.config.ts');
  expect(output).toMatch(/✓ 1 pass +│ toy-kill +│ toy[\s\S]*1 run: ✓ 1 pass/);
});

test('the command line finds its own suites, and those of the project', () => {
  expect(outputOf(project, `${BLACKSTART} list`)).toContain('galera-kill');
  const own = outputOf(project, `${BLACKSTART} list --suites suites`);
  expect(own).toMatch(/^ledger:\n {2}mine {2}A scenario of my own/);
  expect(inShell(project, `${BLACKSTART} judge slow.jsonl`).status).toBe(1);
});

test('a custom product is found in the folder that defines it', () => {
  cpSync(join(installed, 'examples', 'etcd'), join(project, 'etcd'), { recursive: true });
  expect(outputOf(project, `${BLACKSTART} run --dry-run --suites etcd etcd-kill`)).toContain(
    'etcd-1, etcd-2, etcd-3',
  );
});

test('the types accept correct code and reject wrong code', () => {
  const tsc = `"${process.execPath}" "${packageFolder}/node_modules/typescript/bin/tsc" --noEmit --strict --target es2025 --module nodenext`;
  const { output } = inShell(
    project,
    `${tsc} misuse.ts night.test.ts suites/mine.ts released/*.ts`,
  );
  expect(output.match(/^.*error TS.*/gm), output).toEqual([
    expect.stringMatching(/^misuse.ts\(4,40\): .*'"al"'/),
    // The option is `arbiters`, also in 1.1.0. A released file is never corrected.
    expect.stringMatching(/^released\/suite.ts\(25,23\): .*'arbiter' does not exist/),
  ]);
});

test('an HTML report is built from the packaged files', () => {
  const html = outputOf(project, `"${process.execPath}" page.mjs`);
  expect(html).toMatch(/^<!doctype html>/i);
  expect(html).toContain('toy-kill');
});

test('npm would publish it, and its manifest has no path of this host', () => {
  // Offline, because the registry may have this version already.
  const { status, output } = inShell(home, 'npm publish --dry-run --offline --cache empty ./dist');
  expect(output).not.toContain('auto-corrected');
  expect(status, output).toBe(0);
  // A dry run does not check this field.
  const manifest = readFileSync(join(installed, 'package.json'), 'utf8');
  expect(JSON.parse(manifest)).not.toHaveProperty('private');
  expect(manifest).not.toMatch(/"\/|file:/);
});

test('it has no tests and no test helpers', () => {
  const ofTests = /\.test\.|\/(testing|simulated)\/|^suites\/(advice|bench|runner)\/|scenario-test/;
  const files = globSync('{bin,examples,fixtures,lib,suites}/**/*', { cwd: installed });
  expect(files).toContain('lib/index.js');
  expect(files.filter((file) => ofTests.test(file))).toEqual([]);
});

// Add a new fixture either here, or to the test data in bin/build.js.
const FIXTURES =
  `catalogue.jsonl ceph comparisons control-plane control-plane-masakari control-plane-services edge
  galera keystone lvs mariadb mariadb-failover memcached messaging mongodb
  mutations mysql mysql-proxy neutron openstack pacemaker profiles prometheus rabbitmq rabbitmq-4
  redis site swift twemproxy variants warren`.split(/\s+/);

test('it has only the fixtures that users need', () => {
  expect(readdirSync(join(installed, 'fixtures')).toSorted()).toEqual(FIXTURES);
});

test('its images, examples and fixtures are those of the checkout, modes included', () => {
  for (const name of ['images', 'examples', ...globSync('fixtures/*/', { cwd: installed })])
    expect(filesOf(join(installed, name)), name).toEqual(filesOf(join(packageFolder, name)));
});

/** The files of a folder, with whether they may be executed. */
function filesOf(folder: string): readonly string[] {
  return readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .map((name) => ({ name, entry: statSync(join(folder, name)) }))
    .filter(({ entry }) => entry.isFile())
    .map(({ name, entry }) => `${name} ${(entry.mode & 0o111) !== 0 ? 'runs' : 'is read'}`)
    .toSorted();
}
