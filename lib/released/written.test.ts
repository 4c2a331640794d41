import { execFileSync, spawnSync } from 'node:child_process';
import { globSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { planJson } from '../cli/commands/run/plan-json.ts';
import { fixtureFolder, packageFolder } from '../core/package-folder.ts';
import { planRun } from '../run/plan-run.ts';
import { chooseScenarios, loadScenarios } from '../run/selection/suites.ts';

/** Programs written against a release keep working. The files are in fixtures/released. */
const released = fixtureFolder('released');
const releasesWith = (file: string) => globSync(`*/${file}`, { cwd: released }).map(dirname);
const releases = releasesWith('exports.json');
const program = join(packageFolder, 'bin', 'blackstart.js');

test('every release is tested', () => {
  expect(releases).toEqual(expect.arrayContaining(['fe39ce9', '60cb6c9', 'f013e36', '7e07913']));
  expect(releasesWith('scenarios.txt')).toEqual(expect.arrayContaining(['f013e36', '7e07913']));
  for (const file of ['scenarios.txt', 'etcd']) expect(releasesWith(file)).toContain('60cb6c9');
});

const readJson = (...path: readonly string[]) => JSON.parse(readFileSync(join(...path), 'utf8'));

describe.each(releases)('%s', (name) => {
  const release = join(released, name);

  test('every name is exported by the same entry point', async () => {
    const { exports: entryPoints } = readJson(packageFolder, 'package.json');
    const missing: string[] = [];
    for (const [entryPoint, names] of Object.entries<string[]>(readJson(release, 'exports.json'))) {
      const exported = await import(join(packageFolder, entryPoints[entryPoint]));
      missing.push(...names.filter((name) => exported[name] === undefined));
    }
    expect(missing).toEqual([]);
  });

  test('every command has its options', () => {
    const options = readFileSync(join(release, 'options.txt'), 'utf8').trim().split('\n');
    const today = optionsToday();
    // An old name is hidden from the completion. aliases.test.ts shows that it still works.
    const current = options.map((one) => one.replace('sweep --blow', 'sweep --fault'));
    expect(current.filter((option) => !today.includes(option))).toEqual([]);
  }, 60_000);

  test('its program loads, and each scenario does the same to the same machines', async () => {
    // RabbitMQ's default version is 3.13. The changelog has the upgrade step.
    const then = JSON.parse(
      readFileSync(join(release, 'program', 'plans.json'), 'utf8').replaceAll('"3.10"', '"3.13"'),
    );
    const scenarios = await loadScenarios(join(release, 'program'));
    expect(scenarios.map((one) => one.name).toSorted()).toEqual(
      then.map((plan: { scenario: string }) => plan.scenario).toSorted(),
    );
    const env = { DOCKER_HOST: 'unix:///nonexistent/docker.sock' };
    for (const plan of then) {
      const [scenario] = chooseScenarios(scenarios, [plan.scenario]);
      if (scenario === undefined) throw new Error(`no ${plan.scenario}`);
      const today = planJson(await planRun(scenario, { seed: plan.seed, env }));
      expect(JSON.parse(JSON.stringify(today))).toMatchObject(plan);
    }
  });
});

describe.each(releasesWith('scenarios.txt'))('%s', (name) => {
  test('every scenario still has its name', async () => {
    const names = readFileSync(join(released, name, 'scenarios.txt'), 'utf8')
      .trim()
      .split('\n');
    const today = (await loadScenarios()).map((scenario) => scenario.name);
    expect(names.filter((one) => !today.includes(one))).toEqual([]);
  });
});

describe.each(releasesWith('etcd'))('%s', (name) => {
  // In a process of its own, because a product stays defined for the rest of the process.
  test('its etcd example loads, and each scenario does the same to the same machines', () => {
    const cwd = join(released, name, 'etcd');
    const args = [program, 'run', '--suites', '.', '--seed', '7', '--dry-run', '--json'];
    const env = { ...process.env, DOCKER_HOST: 'unix:///nonexistent/docker.sock' };
    const plans = execFileSync(process.execPath, args, { cwd, env, encoding: 'utf8' });
    expect(JSON.parse(plans)).toMatchObject(readJson(cwd, 'plans.json'));
  }, 60_000);
});

/** Every option of every command, as `run --seed`, taken from the shell completion. */
function optionsToday(): readonly string[] {
  const args = [program, 'completion', 'fish'];
  const { stdout } = spawnSync(process.execPath, args, { encoding: 'utf8' });
  const given = stdout.matchAll(/__fish_seen_subcommand_from (\w+)' -l ([\w-]+)/g);
  // An unknown command prints the help of the whole program.
  return ['connect --help', ...[...given].map(([, command, option]) => `${command} --${option}`)];
}
