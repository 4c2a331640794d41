import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { execaSync } from 'execa';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { dryRunOf, type YamlExample } from '../cli/testing/manual-examples.ts';
import { runInProcess } from '../cli/testing/run-in-process.ts';
import { fixtureFolder, packageFolder } from '../core/package-folder.ts';
import { loadScenarios } from '../run/selection/suites.ts';

/** A program that follows the manual of this release keeps working. examples.docker.test.ts has those that need Docker. */
const release = join(fixtureFolder('released'), '649d2f8');
const env = { DOCKER_HOST: 'unix:///nonexistent/docker.sock' };

const read = (file: string): string => readFileSync(join(release, file), 'utf8');
const linesOf = (file: string): readonly string[] => read(file).trim().split('\n');
const manual: readonly YamlExample[] = parse(read('manual.yaml'));

/** In a process of its own, because a product stays defined for the rest of the process. */
const blackstart = (args: readonly string[], cwd = packageFolder) =>
  execaSync(process.execPath, [join(packageFolder, 'bin', 'blackstart.js'), ...args], {
    cwd,
    env: env,
    reject: false,
  });

test('every name is exported by the same entry point', async () => {
  const entryPoints = JSON.parse(readFileSync(join(packageFolder, 'package.json'), 'utf8')).exports;
  for (const [entryPoint, names] of Object.entries<string[]>(JSON.parse(read('exports.json')))) {
    const exported = await import(join(packageFolder, entryPoints[entryPoint]));
    expect(names.filter((name) => exported[name] === undefined)).toEqual([]);
  }
});

test('every command has its options', () => {
  const { stdout } = blackstart(['completion', 'fish']);
  const given = stdout.matchAll(/__fish_seen_subcommand_from (\w+)' -l ([\w-]+)/g);
  const today = [...given].map(([, command, option]) => `${command} --${option}`);
  expect(linesOf('options.txt').filter((option) => !today.includes(option))).toEqual([]);
}, 60_000);

test('every scenario still has its name', async () => {
  const today = (await loadScenarios()).map(({ name }) => name);
  expect(linesOf('scenarios.txt').filter((name) => !today.includes(name))).toEqual([]);
});

test.for(['program', 'examples/etcd'])(
  'each scenario in %s does the same to the same machines',
  { timeout: 60_000 },
  (folder) => {
    const args = ['run', '--suites', '.', '--seed', '7', '--dry-run', '--json'];
    const { exitCode: status, stdout, stderr } = blackstart(args, join(release, folder));
    expect(status, stderr).toBe(0);
    expect(JSON.parse(stdout)).toMatchObject(JSON.parse(read(`${folder}/plans.json`)));
  },
);

test.for(manual.filter(({ kind }) => kind === 'scenario' || kind === 'comparison'))(
  'the example at $place passes a dry run',
  async (example) => {
    const { status, stderr } = await dryRunOf(example, manual);
    expect(status, stderr).toBe(0);
  },
);

test.for(globSync('docs/*/*.yaml', { cwd: release }))('%s passes a dry run', async (file) => {
  const { status, stderr } = await runInProcess(['run', join(release, file), '--dry-run'], { env });
  expect(status, stderr).toBe(0);
});
