import { dirname, join } from 'node:path';
import { execaSync } from 'execa';
import { expect, onTestFinished, test, vi } from 'vitest';
import { packageFolder, relativeToPackage } from '../core/package-folder.ts';
import { temporaryFolder } from '../core/testing/temporary-folder.ts';

const PRINT_LOADED = `
import { registerHooks } from 'node:module';
const { fileURLToPath } = process.getBuiltinModule('url');
const loaded = new Set();
registerHooks({
  resolve(name, context, next) {
    const found = next(name, context);
    loaded.add(found.url.startsWith('file:') && /^(\\.|file:)/.test(name) ? fileURLToPath(found.url) : name);
    return found;
  },
});
process.on('exit', () => console.error(JSON.stringify([...loaded, ...process.moduleLoadList])));`;

/** What a command loads: packages by name, files by their path in Blackstart, and the internal modules of Node.js. */
function loadedBy(
  command: string,
  files: Readonly<Record<string, string>> = {},
): readonly string[] {
  const hook = `--import=data:text/javascript,${encodeURIComponent(PRINT_LOADED)}`;
  const program = join(packageFolder, 'bin', 'blackstart.js');
  const { stderr } = execaSync(process.execPath, [hook, program, ...command.split(' ')], {
    cwd: temporaryFolder(files),
  });
  const names: readonly string[] = JSON.parse(stderr);
  return names.map((name) =>
    name.startsWith('/') ? relativeToPackage(name) : name.replace('NativeModule ', ''),
  );
}

/** Slow to load, and needed only to start a cluster, to talk to it, or to write its reports. */
const FOR_RUNS = [
  ...['mysql2', 'ioredis', 'amqplib', 'pg', 'mongodb', 'etcd3', '@aws-sdk/client-s3'],
  ...['dockerode', 'testcontainers', 'xmlbuilder2', 'ora', 'execa'],
  // Only our string-width has it. cli-table3 has an older one, which loads quickly.
  'get-east-asian-width',
  'internal/deps/undici/undici',
  'lib/run/record-run.ts',
  'lib/run/report-run.ts',
];

test.for([
  ['--help', 'commander'],
  ['list --json', 'suites/redis/basic.ts'],
  ['run galera-kill --dry-run', 'lib/run/plan-run.ts'],
] as const)('%s loads nothing that only a run needs', ([command, needed]) => {
  const loaded = loadedBy(command);
  expect(loaded).toContain(needed);
  expect(loaded.filter((name) => FOR_RUNS.includes(name))).toEqual([]);
});

test('the built-in scenarios are listed without their suites', () => {
  expect(loadedBy('list').filter((name) => name.startsWith('suites/'))).toEqual([]);
});

test('a built-in scenario is found without the suites of other systems', () => {
  const suites = loadedBy('run redis-primary-returns-empty --dry-run').filter((name) =>
    name.startsWith('suites/'),
  );
  expect(new Set(suites.map(dirname)).difference(new Set(['suites/support']))).toEqual(
    new Set(['suites/redis']),
  );
});

test('a scenario of blackstart.yaml is found without the built-in suites', () => {
  const project = {
    name: 'blackout',
    title: 'Nothing happens',
    topology: 'galera',
    workloads: ['set'],
    schedule: [],
    expect: [],
  };
  const loaded = loadedBy('list blackout', { 'blackstart.yaml': JSON.stringify(project) });
  expect(loaded.filter((name) => name.startsWith('suites/'))).toEqual([]);
});

test('from the second start on, a checkout needs no TypeScript compiler', () => {
  // Vitest turns the compile cache off when it measures coverage.
  vi.stubEnv('NODE_DISABLE_COMPILE_CACHE', undefined);
  vi.stubEnv('XDG_CACHE_HOME', temporaryFolder({}));
  onTestFinished(() => void vi.unstubAllEnvs());
  const hasCompiled = (): boolean => loadedBy('--help').some((name) => name.includes('amaro'));
  expect([hasCompiled(), hasCompiled()]).toEqual([true, false]);
});
