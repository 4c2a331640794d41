import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa, execaSync } from 'execa';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { packageFolder } from '../core/package-folder.ts';
import { storedLine } from '../history/history.ts';
import { runInMemory } from '../testing/simulated/run-in-memory.ts';

// Tests the command line as a separate process. Its output is otherwise tested in process, with
// run-in-process.ts.

let folder = '';
beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'blackstart-test-'));
  const { history } = await runInMemory();
  const lines = [history.header, ...history.events].map(storedLine);
  writeFileSync(join(folder, 'whole.jsonl'), lines.join('\n'));
  writeFileSync(join(folder, 'cut.jsonl'), lines.slice(0, -50).join('\n').slice(0, -10));
  writeFileSync(join(folder, 'strict.yaml'), '- { measure: rto.all, atMost: 1 }');
});
afterAll(() => rmSync(folder, { recursive: true }));

test.each([
  ['a pass', ['judge', 'whole.jsonl'], { status: 0, stdout: 'pass', stderr: '' }],
  [
    'a fail',
    ['judge', 'whole.jsonl', '--expect', 'strict.yaml'],
    { status: 1, stdout: 'fail', stderr: '' },
  ],
  ['an unknown', ['judge', 'cut.jsonl'], { status: 2, stdout: 'unknown', stderr: '' }],
  ['an error', ['clean'], { status: 3, stdout: '', stderr: 'no Docker Engine' }],
  ['wrong usage', ['explode'], { status: 64, stdout: '', stderr: "unknown command 'explode'" }],
  ['help', ['--help'], { status: 0, stdout: 'Examples:', stderr: '' }],
  // Loads the modules of all commands with Node's own loader.
  ['completion', ['completion', 'bash'], { status: 0, stdout: 'complete -o', stderr: '' }],
])('%s has the right exit code and output on each stream', (_, args, expected) => {
  const {
    exitCode: status,
    stdout,
    stderr,
  } = execaSync(process.execPath, [join(packageFolder, 'bin', 'blackstart.js'), ...args], {
    cwd: folder,
    env: { NO_COLOR: '1', DOCKER_HOST: 'unix:///nonexistent/docker.sock' },
    reject: false,
  });
  const words = {
    status,
    stdout: part(stdout, expected.stdout),
    stderr: part(stderr, expected.stderr),
  };
  expect(words).toEqual(expected);
});

describe('output that is larger than the pipe buffer', () => {
  const args = [join(packageFolder, 'bin', 'blackstart.js'), 'list', 'long.yaml', '--json'];
  beforeAll(() => {
    const rest = 'topology: galera\nworkloads: [set]\nschedule: []\nexpect: []\n';
    const text = `name: long\ntitle: ${'x'.repeat(1_000_000)}\n${rest}`;
    writeFileSync(join(folder, 'long.yaml'), text);
  });

  test('is written completely before the process exits', () => {
    const { exitCode: status, stdout } = execaSync(process.execPath, args, {
      cwd: folder,
      reject: false,
    });
    expect(status).toBe(0);
    expect(JSON.parse(stdout)).toMatchObject([{ title: expect.stringMatching(/^x+$/) }]);
  });

  test('is an error if its disk is full', async () => {
    const shell = ['-c', '"$@" > /dev/full', 'sh', process.execPath, ...args];
    expect(await execa('sh', shell, { cwd: folder, reject: false })).toMatchObject({
      exitCode: 3,
      stderr: expect.stringContaining('cannot write the standard output: ENOSPC'),
    });
  });

  test('is not a failure if the reader exits early', async () => {
    const child = execa(process.execPath, args, { cwd: folder, reject: false });
    child.stdout.once('data', () => child.stdout.destroy());
    expect(await child).toMatchObject({ exitCode: 0, stderr: '' });
  });
});

test('a title can neither control the terminal nor flood it', () => {
  const rest = 'topology: galera\nworkloads: [set]\nschedule: []\nexpect: []\n';
  const title = `"\\0a\\e[2J${'x'.repeat(10_000)}"`;
  writeFileSync(join(folder, 'steers.yaml'), `name: steers\ntitle: ${title}\n${rest}`);
  const args = [join(packageFolder, 'bin', 'blackstart.js'), 'list', 'steers.yaml'];
  const { stdout } = execaSync(process.execPath, args, { cwd: folder, reject: false });
  expect(stdout).toContain('\\x00a\\x1b[2Jxxx');
  expect(stdout.length).toBeLessThan(500);
});

test.for([
  ['a title', ['list', 'hides.yaml']],
  ['a path', ['run', '\x1b[8mhidden.yaml']],
  ['an unknown option', ['list', '--\x1b[8mhidden']],
] as const)('a colour code in %s stays text, also if colours are on', ([, args]) => {
  const rest = 'topology: galera\nworkloads: [set]\nschedule: []\nexpect: []\n';
  writeFileSync(join(folder, 'hides.yaml'), `name: hides\ntitle: "\\e[8mhidden"\n${rest}`);
  const { all } = execaSync(
    process.execPath,
    [join(packageFolder, 'bin', 'blackstart.js'), ...args],
    {
      cwd: folder,
      env: { FORCE_COLOR: '1', NO_COLOR: undefined },
      all: true,
      reject: false,
    },
  );
  expect(all).toContain('\\x1b[8mhidden');
  expect(all).not.toContain('\x1b[8m');
});

test('a report has its colours', () => {
  const history = join(packageFolder, 'fixtures', 'released', 'fe39ce9', 'run', 'history.jsonl');
  const args = [join(packageFolder, 'bin', 'blackstart.js'), 'judge', history];
  const env = { FORCE_COLOR: '1', NO_COLOR: undefined };
  const { stdout } = execaSync(process.execPath, args, { env, reject: false });
  expect(stdout).toContain('\x1b[1m');
  expect(stdout).not.toContain('\\x1b');
});

/**
 * Returns the expected text if the output contains it. Otherwise, or if none is expected, the whole
 * output.
 */
const part = (output: string, words: string): string =>
  words !== '' && output.includes(words) ? words : output;

describe('a mistake in a user’s file is reported as wrong usage, with its location', () => {
  const texts = {
    'comma.ts': 'export const a = {\n  one: 1\n  two: 2,\n};\n',
    'comma.mjs': 'export const a = {\n  one: 1\n  two: 2,\n};\n',
    'package.ts': "import 'node:fs';\nimport some from 'not-installed';\nexport const a = some;\n",
    'path.ts': "import { a } from './comma';\nexport const b = a;\n",
    'name.ts': "\nimport { gone } from 'node:fs';\nexport const a = gone;\n",
    'runs.ts': 'const none = JSON.parse("null");\nexport const a = none.b;\n',
  };
  test.each([
    ['comma.ts', "comma.ts:3: Expected ',', got 'ident'"],
    ['comma.mjs', "comma.mjs:3: Unexpected identifier 'two'"],
    ['package.ts', "package.ts:2: Cannot find package 'not-installed'"],
    ['path.ts', 'path.ts:1: Cannot find module '],
    [
      'name.ts',
      "name.ts:2: The requested module 'node:fs' does not provide an export named 'gone'",
    ],
    ['runs.ts', "runs.ts:2: Cannot read properties of null (reading 'b')"],
  ])('%s', (name, output) => {
    const own = mkdtempSync(join(folder, 'own-'));
    for (const [file, text] of Object.entries(texts)) writeFileSync(join(own, file), text);
    writeFileSync(join(own, 'blackstart.config.ts'), `import './${name}';\n`);
    const { exitCode: status, stderr } = execaSync(
      process.execPath,
      [join(packageFolder, 'bin', 'blackstart.js'), 'list'],
      { cwd: own, reject: false },
    );
    expect({ status, said: part(stderr, output) }).toEqual({ status: 64, said: output });
    expect(stderr).not.toContain('bug in Blackstart');
  });
});

test.each([
  ['commonjs', 'own.ts', "import 'node:fs';", 'npm pkg set type=module'],
  ['commonjs', 'own.js', 'export const a = 1;', 'npm pkg set type=module'],
  ['module', 'own.js', '{ export const a = 1;', 'a bracket may be missing'],
])('in a project of type %s, %s with `%s` gets a hint', (type, name, text, hint) => {
  const own = mkdtempSync(join(folder, 'own-'));
  writeFileSync(join(own, 'package.json'), JSON.stringify({ type }));
  writeFileSync(join(own, name), text);
  const from = import.meta.resolve('../core/user-files/import.ts');
  const script = `import('${from}').then((it) => it.importUserFile('${name}')).catch(({ hint }) => console.log(hint))`;
  const { stdout } = execaSync(process.execPath, ['-e', script], { cwd: own, reject: false });
  expect(stdout).toContain(hint);
});

test('the command refuses a Node that is older than package.json requires', () => {
  const { engines } = JSON.parse(readFileSync(join(packageFolder, 'package.json'), 'utf8'));
  const oldest = Number(engines.node.replace('>=', ''));
  const script = `Object.defineProperty(process.versions, 'node', { value: '${oldest - 1}.9.0' });
    import('${import.meta.resolve('../../bin/blackstart.js')}')`;
  const { exitCode: status, stderr } = execaSync(process.execPath, ['-e', script], {
    env: {},
    reject: false,
    extendEnv: false,
  });
  expect(status).toBe(3);
  expect(stderr).toContain(`expected Node ${oldest} or later, found ${oldest - 1}.9.0`);
});
