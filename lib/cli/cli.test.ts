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
import { pathToFileURL } from 'node:url';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { fixtureFolder, packageFolder } from '../core/package-folder.ts';
import type { mutationsJson } from '../gate/mutations/report/json.ts';
import { storedLine } from '../history/history.ts';
import { runInMemory } from '../testing/simulated/run-in-memory.ts';

import { runInProcess } from './testing/run-in-process.ts';

type MutationTableJson = ReturnType<typeof mutationsJson>;

const noDocker = { DOCKER_HOST: 'unix:///nonexistent/docker.sock' };
let folder = '';
let historyLines: readonly string[] = [];

beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'blackstart-test-'));
  const { history } = await runInMemory();
  historyLines = [history.header, ...history.events].map(storedLine);
});
afterAll(() => rmSync(folder, { recursive: true }));

const blackstart = (args: readonly string[], env: Readonly<Record<string, string>> = {}) =>
  runInProcess(args, { env: { ...noDocker, ...env } });

function historyFile(name: string, lines: readonly string[]): string {
  const path = join(folder, name);
  writeFileSync(path, lines.join('\n'));
  return path;
}

describe('wrong usage exits with 64 and one message that names the value and the next step', () => {
  test.each<[string, string[], string[]]>([
    ['an unknown command', ['explode'], ["unknown command 'explode'", '--help']],
    ['an unknown option', ['run', '--sed', '7'], ["unknown option '--sed'", '--seed']],
    ['an unknown scenario', ['run', 'galera-kil'], ["found 'galera-kil'", 'galera-kill']],
    ['a seed that is not a number', ['run', '--seed', 'x'], ["'x'", 'whole number']],
    ['zero trials', ['run', '--trials', '0'], ["'0'", 'at least 1']],
    ['an unknown format', ['judge', 'x', '--format', 'pdf'], ["'pdf'", 'markdown']],
    [
      '--format with several histories',
      ['judge', 'x', 'y', '--format', 'junit'],
      ['found 2', '--json'],
    ],
    [
      'a scenario file that is not there',
      ['run', 'none.yaml'],
      ['none.yaml', 'docs/guides/scenarios.md'],
    ],
    [
      'an unknown scenario to export',
      ['scenario', 'export', 'nope'],
      ["'nope'", 'blackstart list'],
    ],
    [
      'two forms at once',
      ['scenario', 'export', 'galera-kill', '--json', '--typescript'],
      ['--typescript', '--json'],
    ],
    ['a gate without a candidate', ['gate'], ['--candidate']],
    [
      'a candidate that changes nothing',
      ['gate', '--candidate', fixtureFolder('galera')],
      ['is the same as', 'next:'],
    ],
    [
      'a candidate with files that no system reads',
      ['gate', '--candidate', join(packageFolder, 'docs/reference/pictures')],
      ['expected files that a system reads', 'haproxy.cfg'],
    ],
    [
      'a baseline that is not there',
      ['gate', '--candidate', fixtureFolder('redis'), '--baseline', 'softened'],
      ["found 'softened'", 'hardened'],
    ],
    [
      'a margin without a unit',
      ['gate', '--candidate', fixtureFolder('redis'), '--margin', '10'],
      ["found '10'", '10%,500ms'],
    ],
    [
      'scenarios without the system that changes',
      ['gate', '--candidate', fixtureFolder('redis'), '--scenario', 'galera-kill'],
      ['is for redis', 'have galera'],
    ],
    [
      'an unknown topology to search',
      ['explore', 'galer'],
      ["found 'galer'", 'galera, keystone, ledger, mariadb'],
    ],
    ['a time without a unit', ['explore', 'galera', '--for', 'soon'], ["'soon'", "'30m'"]],
    [
      'a profile that is not there',
      ['explore', 'galera', '--profile', 'x'],
      ["found 'x'", 'kolla'],
    ],
    ['more failures than repeats', ['shrink', 'x', '--repeat', '3/2'], ["found '3/2'", '1/3']],
    ['a scenario file to shrink that is not there', ['shrink', 'none.yaml'], ['none.yaml']],
    ['a run to shrink that is not there', ['shrink', 'nope'], ["found 'nope'", 'next:']],
    ['a run to replay that is not there', ['replay', 'nope'], ["found 'nope'", 'next:']],
    ['a run to bundle that is not there', ['bundle', 'nope'], ["found 'nope'", 'next:']],
    [
      'an unknown mutation',
      ['gate', '--mutations', '--only', 'redis-quorum'],
      ["found 'redis-quorum'", 'redis-quorum-3'],
    ],
    [
      'a system without mutations',
      ['gate', '--candidate', fixtureFolder('redis'), '--system', 'redis'],
      ['--system', '--mutations'],
    ],
    [
      'mutations and a candidate',
      ['gate', '--mutations', '--candidate', fixtureFolder('redis')],
      ['--mutations', '--candidate'],
    ],
    ['a dry run of mutations', ['gate', '--mutations', '--dry-run'], ['--dry-run', '--table-only']],
    ['a folder without suites', ['list', '--suites', '/nonexistent'], ['/nonexistent', 'next:']],
    [
      'a history that is not there',
      ['judge', '/nonexistent.jsonl'],
      ['/nonexistent.jsonl', 'next:'],
    ],
  ])('%s', async (_, args, words) => {
    const { status, stdout, stderr } = await blackstart(args, noDocker);
    expect({ status, stdout }).toEqual({ status: 64, stdout: '' });
    for (const word of words) expect(stderr).toContain(word);
  });

  test('a file that is not a history', async () => {
    const { status, stderr } = await blackstart(['judge', historyFile('text.jsonl', ['hello'])]);
    expect(status).toBe(64);
    expect(stderr).toContain("expected a history's header");
  });

  test('a Docker address without a scheme', async () => {
    const { status, stderr } = await blackstart(['doctor'], { DOCKER_HOST: 'here' });
    expect(status).toBe(64);
    expect(stderr).toContain("found 'here'");
  });
});

describe('without Docker, a command exits with 3 and names the address that did not respond', () => {
  test.each([[['run', 'galera-none']], [['doctor']], [['clean']]])('%j', async (args) => {
    const { status, stderr } = await blackstart(args, noDocker);
    expect(status).toBe(3);
    expect(stderr).toContain('unix:///nonexistent/docker.sock (DOCKER_HOST)');
    expect(stderr).toContain('next:');
  });

  test('as JSON with --json', async () => {
    const { status, stdout } = await blackstart(['doctor', '--json'], noDocker);
    expect(status).toBe(3);
    expect(JSON.parse(stdout)).toMatchObject({ error: { code: 'NO_ENGINE' } });
  });
});

test('the gate prints the differences and the predictions before it needs Docker', async () => {
  const candidate = fixtureFolder('variants/galera-flush-0');
  const args = [
    'gate',
    '--candidate',
    candidate,
    '--reports',
    join(folder, 'gates'),
    '--seed',
    '1',
  ];
  const { status, stdout, stderr } = await blackstart(args, noDocker);
  expect(status).toBe(3);
  expect(stdout).toContain('+innodb_flush_log_at_trx_commit = 0\n');
  expect(stdout).toContain('no formula uses the changed settings');
  expect(stdout).toContain('durability: innodb_flush_log_at_trx_commit 1 -> 0: may lose');
  expect(stderr).toContain('next:');

  const dry = await blackstart([...args, '--dry-run'], noDocker);
  expect(dry.stdout).toBe(stdout);
  expect(dry.stderr).toMatch(
    /^fail: the files alone show .*\n {2}innodb_flush_log_at_trx_commit 1 -> 0/,
  );
  expect(dry.status).toBe(1);
});

test('a dry run exits with 2 if the files show no regression, but no product has checked them', async () => {
  const candidate = fixtureFolder('variants/redis-fsync-always');
  const { status, stderr } = await blackstart(['gate', '--candidate', candidate, '--dry-run']);
  expect({ status, stderr }).toEqual({
    status: 2,
    stderr: expect.stringMatching(/^unknown: redis-server has not checked/),
  });
});

test.each([
  ['innodb_redo_log_capacity = 1G', 2, 'unknown: these settings belong to another version'],
  ['tx_isolation = READ-COMMITTED', 1, 'did you mean transaction_isolation?'],
])('a dry run of %s ends with %i', async (line, code, words) => {
  const candidate = mkdtempSync(join(folder, 'version-'));
  writeFileSync(join(candidate, 'zz.cnf'), `[mysqld]\n${line}\n`);
  const { status, stderr } = await blackstart(['gate', '--candidate', candidate, '--dry-run']);
  expect({ status, stderr }).toEqual({ status: code, stderr: expect.stringContaining(words) });
});

test('a gate that needs no run still writes its reports, but its dry run writes none', async () => {
  const deployment = (name: string, address: string) => {
    mkdirSync(join(folder, name));
    writeFileSync(join(folder, name, 'redis.conf'), `protected-mode no\nbind ${address}\n`);
    return [`--${name}`, join(folder, name)];
  };
  const [reports, summary] = [join(folder, 'without-runs'), join(folder, 'job.md')];
  const sides = [...deployment('baseline', '10.0.0.1'), ...deployment('candidate', '127.0.0.1')];
  const args = ['gate', ...sides, '--reports', reports];
  const env = { ...noDocker, GITHUB_STEP_SUMMARY: summary };
  expect((await blackstart([...args, '--dry-run'], env)).status).toBe(1);
  expect([reports, summary].filter(existsSync)).toEqual([]);

  const { status, stdout } = await blackstart(args, env);
  expect(status).toBe(1);
  const [, page = ''] = /report: (.*)/.exec(stdout) ?? [];
  expect(readFileSync(page, 'utf8')).toMatch(/<title>✕ fail:.*<li>redis.redis\.conf line 2/s);
  const json = JSON.parse(readFileSync(join(page, '../gate.json'), 'utf8'));
  expect(json).toMatchObject({ format: 'blackstart-gate', verdict: 'fail', exitCode: 1 });
  expect(readFileSync(summary, 'utf8')).toMatch(/^### ✕ fail: decided from the files.*\n- redis/s);
});

test('the command that repeats a gate quotes folder names', async () => {
  const candidate = join(folder, 'my change');
  cpSync(fixtureFolder('variants/redis-fsync-always'), candidate, { recursive: true });
  const { stdout } = await blackstart(['gate', '--candidate', candidate, '--dry-run', '--json']);
  expect(JSON.parse(stdout).again).toContain(`--candidate '${candidate}' `);
});

test('the mutation table marks every mutation that was not run', async () => {
  const results = join(folder, 'none.jsonl');
  const args = ['gate', '--mutations', '--table-only', '--system', 'edge', '--results', results];
  const { status, stdout } = await blackstart([...args, '--json'], noDocker);
  expect(status).toBe(2);
  const { rows, harmful } = JSON.parse(stdout) as MutationTableJson;
  expect(harmful.notRun).toBe(harmful.all);
  expect(new Set(rows.map(({ outcome, result }) => [outcome, result].join()))).toEqual(
    new Set(['not run,']),
  );
  expect((await blackstart(args, noDocker)).stdout).toContain(`0 of ${harmful.all} caught`);
});

describe('judge', () => {
  test('counts only the runs of one scenario as its trials', async () => {
    const path = historyFile('trial.jsonl', historyLines);
    const other = historyFile(
      'other.jsonl',
      historyLines.map((line) => line.replaceAll('toy-kill', 'other')),
    );
    const { stdout } = await blackstart(['judge', path, other, path]);
    expect(stdout.match(/\(\S+, \d trials/g)).toEqual(['(toy-kill, 2 trials']);
  });

  test('gives a stored history the verdict that its run had', async () => {
    const path = historyFile('whole.jsonl', historyLines);
    const { status, stdout } = await blackstart(['judge', path, '--json']);
    expect(status).toBe(0);
    expect(JSON.parse(stdout)).toMatchObject({ verdict: 'pass', doubts: [] });
  });

  test.each([
    ['json', '"format": "blackstart-results"'],
    ['junit', '<testsuites name="blackstart"'],
    ['markdown', '### ✓ pass: A toy cluster'],
    ['openmetrics', 'blackstart_verdict{scenario="toy-kill",verdict="pass"} 1'],
  ])('prints it as %s', async (format, words) => {
    const path = historyFile('formatted.jsonl', historyLines);
    const { status, stdout } = await blackstart(['judge', path, '--format', format]);
    expect(status).toBe(0);
    expect(stdout).toContain(words);
  });

  test('evaluates the intact part of a truncated history, as unknown at best', async () => {
    const cut = historyLines.slice(0, -50).join('\n').slice(0, -10);
    const { status, stdout } = await blackstart(['judge', historyFile('cut.jsonl', [cut])]);
    expect(status).toBe(2);
    expect(stdout).toContain('the history is damaged: line');
  });
});

describe('judge --expect', () => {
  test('checks a history against other assertions than its own', async () => {
    const assertions = historyFile('strict.yaml', ['- { measure: rto.all, atMost: 1 }']);
    const path = historyFile('judged.jsonl', historyLines);
    const { status, stdout } = await blackstart(['judge', path, '--expect', assertions]);
    expect(status).toBe(1);
    expect(stdout).toContain('at most 1 ms');
  });

  test.each([
    ['a list of something else', '- { measure: rto.all, least: 1 }', 'atMost'],
    ['an unknown measure', '- { measure: rto.some, atMost: 1 }', "found 'rto.some'"],
    ['no list', 'rto.all: 5', 'expected a list'],
  ])('refuses %s', async (_, text, words) => {
    const path = historyFile('judged.jsonl', historyLines);
    const { status, stderr } = await blackstart([
      'judge',
      path,
      '--expect',
      historyFile('wrong.yaml', [text]),
    ]);
    expect(status).toBe(64);
    expect(stderr).toContain(words);
    expect(stderr).toContain('next:');
  });

  test('several histories are trials of one scenario', async () => {
    const path = historyFile('trial.jsonl', historyLines);
    const { status, stdout } = await blackstart(['judge', path, path]);
    expect(status).toBe(0);
    expect(stdout).toContain('2 trials: 2 pass');
  });
});

test.each([
  '',
  'run',
  'gate',
  'explore',
  'shrink',
  'replay',
  'bundle',
  'list',
  'scenario',
  'scenario export',
  'scenario save',
  'scenario schema',
  'up',
  'status',
  'fault',
  'heal',
  'load',
  'shell',
  'logs',
  'capture',
  'down',
  'completion',
  'prepare',
  'doctor',
  'clean',
  'judge',
  'report',
  'trend',
  'advise',
  'sweep',
])('%s --help has examples', async (command) => {
  const words = command.split(' ').filter((word) => word !== '');
  const { status, stdout } = await blackstart([...words, '--help']);
  expect(status).toBe(0);
  expect(stdout).toContain('Examples:');
});

test('--help groups the commands by task, each on one line of at most 100 columns', async () => {
  const { stdout } = await blackstart(['--help']);
  const sections = stdout.split('\n\n').map((section) => section.split('\n'));
  const headings = sections.map(([heading]) => heading);
  const groups = sections.slice(headings.indexOf('Options:') + 1, headings.indexOf('Examples:'));
  // The rest of a wrapped summary starts with more spaces, and so has no name.
  const nameIn = (line: string) => /^ {2}(\S+) {2,}\S/.exec(line)?.[1] ?? 'wrapped';
  expect(groups.map(([heading, ...lines]) => [heading, lines.map(nameIn).join(' ')])).toEqual([
    ['Run scenarios:', 'init list run scenario'],
    ['Check a configuration:', 'gate advise compare'],
    ['Inject faults by hand:', 'up attach status fault heal step load shell logs capture down'],
    ['Find and reproduce failures:', 'explore shrink sweep replay'],
    ['Work with results:', 'report judge merge trend bundle'],
    ['Set up and maintain:', 'doctor prepare clean mcp completion help'],
  ]);
  expect(sections.flat().filter((line) => line.length > 100)).toEqual([]);
});

test('the examples of --help begin with init, run and gate', async () => {
  const { stdout } = await blackstart(['--help']);
  expect(stdout).toMatch(
    /Examples:\n +blackstart init .*\n +blackstart run .*\n +blackstart gate /,
  );
});

test('the options that test the gate itself have their own heading', async () => {
  const { stdout } = await blackstart(['gate', '--help']);
  const [, own = ''] = stdout.split('Options that test the gate itself:');
  expect(own.match(/(?<=^ {2})-\S+/gm)?.join(' ')).toBe(
    '--mutations --only --system --results --table-only',
  );
});

test('list groups scenarios by system, and keeps the given order in JSON', async () => {
  const names = ['rabbitmq-mirrored', 'galera-kill', 'control-plane-power', 'rabbitmq-4-quorum'];
  const { stdout } = await blackstart(['list', ...names]);
  const withoutTitles = stdout.replaceAll(/^( {2}\S+) {2,}\S.*$/gm, '$1');
  expect(withoutTitles.split('\n\n')).toEqual([
    'control-plane:\n  control-plane-power',
    'galera:\n  galera-kill',
    'rabbitmq:\n  rabbitmq-mirrored\n  rabbitmq-4-quorum',
    'Run one with: blackstart run <name>\n',
  ]);
  const json = await blackstart(['list', ...names, '--json']);
  expect(JSON.parse(json.stdout)).toMatchObject(names.map((name) => ({ name })));
});

test('list shows every scenario with its faults', async () => {
  const { status, stdout } = await blackstart(['list', '--json']);
  expect(status).toBe(0);
  expect(JSON.parse(stdout)).toContainEqual(
    expect.objectContaining({ name: 'galera-kill', topology: 'galera' }),
  );
});

test('list marks what is expected to fail, and shows fixtures only with --all or --json', async () => {
  const { stdout } = await blackstart(['list']);
  expect(stdout).toMatch(/^ {2}galera-kill {2,}A/m);
  expect(stdout).toMatch(/^ {2}redis-black-start \[fails\] {2}/m);
  expect(stdout).not.toMatch(/ledger-kill|galera-gate|control-plane-gate|redis-all-power/);
  const all = (await blackstart(['list', '--all'])).stdout;
  expect(all).toContain('  ledger-power-cut [fails] [self-test] ');
  expect(all).toContain('  control-plane-gate [gate] ');
  const json = JSON.parse((await blackstart(['list', '--json'])).stdout);
  expect(json).toHaveLength(all.match(/^ {2}\S/gm)?.length ?? 0);
  expect(json).toContainEqual(
    expect.objectContaining({
      name: 'ledger-power-cut',
      purpose: 'self-test',
      expectedToFail: ['lost-writes'],
    }),
  );
  expect((await blackstart(['list', 'galera-gate'])).stdout).toContain('galera-gate [gate]');
});

test('list does not mark a user’s scenario that has the name of a built-in one', async () => {
  const text =
    'name: redis-black-start\ntitle: Ours\ntopology: galera\nworkloads: [set]\nschedule: []\nexpect: []';
  const { stdout } = await blackstart(['list', 'galera-kill', historyFile('same.yaml', [text])]);
  expect(stdout).toMatch(/redis-black-start +Ours/);
});

describe('a scenario in a file', () => {
  const text = `name: my-incident
title: A process is killed
topology: { ledger: { flush: before } }
workloads: [{ set: { on: ledger } }]
schedule:
  - at: 1s
    fault: { kill: { downFor: 2s } }
    target: { machine: 1 }
expect: [nothing-lost]
`;
  const fileWith = (name: string, contents: string) => historyFile(name, [contents]);

  test('is run by its path, and an error names the file, the line, the value and what was expected', async () => {
    const path = fileWith('wrong.yaml', text.replace('machine: 1', 'machine: 2'));
    const { status, stdout, stderr } = await blackstart(['run', path], noDocker);
    expect({ status, stdout }).toEqual({ status: 64, stdout: '' });
    expect(stderr).toContain(
      `${path}:8:13: schedule[0].target: expected the number of a machine of the topology (ledger-1), found '2'`,
    );
  });

  test('needs Docker like any other scenario', async () => {
    const { status, stderr } = await blackstart(['run', fileWith('right.yaml', text)], noDocker);
    expect(status).toBe(3);
    expect(stderr).toContain('no Docker Engine');
  });

  test('can be listed alone, with other scenarios, or with its whole folder', async () => {
    const path = fileWith('listed.yaml', text);
    const own = join(folder, 'own');
    mkdirSync(own);
    writeFileSync(join(own, 'a.json'), JSON.stringify(parse(text)));
    writeFileSync(join(own, 'b.yml'), text.replace('my-incident', 'other'));
    const { status, stdout } = await blackstart(['list', 'galera-kill', path, own, '--json']);
    expect(status).toBe(0);
    expect(JSON.parse(stdout)).toMatchObject([
      { name: 'galera-kill' },
      { name: 'my-incident', topology: 'ledger', file: path },
      { name: 'my-incident', file: join(own, 'a.json') },
      { name: 'other', file: join(own, 'b.yml') },
    ]);
  });

  test('a folder without scenarios is wrong usage', async () => {
    const empty = join(folder, 'empty');
    mkdirSync(empty);
    const { status, stderr } = await blackstart(['run', empty], noDocker);
    expect(status).toBe(64);
    expect(stderr).toContain('expected a folder with scenarios');
  });

  test('a dry run starts nothing and does not need Docker', async () => {
    const path = fileWith('dry.yaml', text);
    const { status, stdout } = await blackstart(
      ['run', path, '--dry-run', '--seed', '7'],
      noDocker,
    );
    expect(status).toBe(0);
    expect(stdout).toContain('at machine 1: ledger-1');
    expect(stdout).toContain(`next: blackstart run ${path} --seed 7`);
  });

  test('a workload that no system supports is refused, also in a dry run', async () => {
    const suites = join(folder, 'unasked');
    mkdirSync(suites);
    const indexUrl = pathToFileURL(join(packageFolder, 'lib', 'index.ts')).href;
    writeFileSync(
      join(suites, 'unasked.ts'),
      `import { chaos, ledger, queue } from '${indexUrl}';
const common = { title: 'x', topology: ledger({ flush: 'before' }), schedule: [], expect: [] };
export const unasked = chaos('unasked', { ...common, workloads: [queue()] });
`,
    );
    const args = ['run', 'unasked', '--suites', suites];
    const refusal = 'workload queue: expected a system of the topology (ledger), found rabbitmq';
    const { status, stderr } = await blackstart(args, noDocker);
    expect(status).toBe(64);
    expect(stderr).toContain(refusal);
    const dry = await blackstart([...args, '--dry-run'], noDocker);
    expect(dry.stdout).toContain(`the run will be refused: ${refusal}`);
  });

  test('a dry run prints a list of plans as JSON', async () => {
    const { status, stdout } = await blackstart(
      ['run', 'redis-power', '--dry-run', '--json', '--seed', '7'],
      noDocker,
    );
    expect(status).toBe(0);
    const [plan] = JSON.parse(stdout);
    expect(plan).toMatchObject({ format: 'blackstart-plan', version: 1, seed: 7 });
    expect(plan.blows).toHaveLength(5);
    expect(plan.blows[0]).toMatchObject({
      whom: { by: 'role', among: ['redis-1', 'redis-2', 'redis-3'] },
      predicted: [{ system: 'redis', of: 'the primary', maxMs: 10_000 }],
    });
    expect(plan.host).toContainEqual(
      expect.objectContaining({ capability: 'disks', status: 'not-tried' }),
    );
  });

  test('a dry run uses the configuration that it is given', async () => {
    const slow = join(folder, 'slow');
    mkdirSync(slow);
    writeFileSync(
      join(slow, 'zz.cnf'),
      '[mysqld]\nwsrep_provider_options = "evs.suspect_timeout=PT9S"\n',
    );
    const { stdout } = await blackstart(
      ['run', 'galera-kill', '--dry-run', '--config', `galera=${slow}`],
      noDocker,
    );
    expect(stdout).toContain('predicted: 9.00 s to 20.25 s');
  });

  test('is exported in each format, and reads back the same', async () => {
    const yaml = (await blackstart(['scenario', 'export', 'galera-one-node'])).stdout;
    const json = (await blackstart(['scenario', 'export', 'galera-one-node', '--json'])).stdout;
    expect(parse(yaml)).toEqual(JSON.parse(json));
    const path = fileWith('exported.yaml', yaml);
    expect((await blackstart(['scenario', 'export', path])).stdout).toBe(yaml);
    const suite = (await blackstart(['scenario', 'export', path, '--typescript'])).stdout;
    expect(suite).toContain("export const galeraOneNode = chaos('galera-one-node', {");
  });

  test('a scenario that a file cannot express is refused with the reason', async () => {
    const suites = join(folder, 'suites');
    mkdirSync(suites);
    const indexUrl = pathToFileURL(join(packageFolder, 'lib', 'index.ts')).href;
    writeFileSync(
      join(suites, 'own.ts'),
      `import { chaos, galera, set } from '${indexUrl}';
const topology = galera({ through: { name: 'proxy', address: () => '198.18.0.1' } });
const workloads = [{ ...set(), lanes: 1 }];
export const own = chaos('own', { title: 'x', topology, workloads, schedule: [], expect: [] });
`,
    );
    const { status, stderr } = await blackstart(['scenario', 'export', 'own', '--suites', suites]);
    expect(status).toBe(64);
    expect(stderr).toContain(
      'topology galera: galera has options that a scenario file cannot express',
    );
    expect(stderr).toContain('workload set: it was built or modified in TypeScript');
  });
});
