import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { parse, stringify } from 'yaml';
import { differences } from '../../../suites/support/outcome.ts';
import { ANSIBLE_EXAMPLES } from '../../cli/testing/ansible-examples.ts';
import { changedExample } from '../../cli/testing/example-repository.ts';
import { runIn } from '../../cli/testing/protocol-project.ts';
import { runInProcess } from '../../cli/testing/run-in-process.ts';
import { temporaryFolder } from '../../core/testing/temporary-folder.ts';

/** The first test provisions the machines, and the others use their disks. */
const WITHIN = { timeout: 1_200_000 };

function example(): string {
  const cwd = temporaryFolder();
  cpSync(join(ANSIBLE_EXAMPLES, 'keystone'), cwd, { recursive: true });
  return cwd;
}

const fileIn = (cwd: string) => parse(readFileSync(join(cwd, 'blackstart.yaml'), 'utf8'));

test('init finds Keystone, and the clouds.yaml that the playbook wrote', WITHIN, async () => {
  const cwd = example();
  const { cloud } = fileIn(cwd).topology.ansible.systems;
  const { stdout, stderr } = await runInProcess(
    ['init', 'site.yml', '-i', 'inventory', '--force'],
    { cwd },
  );
  expect(stdout + stderr).toMatch(/found cloud \(openstack\).*a test operation succeeded/);
  const { topology, scenarios } = fileIn(cwd);
  expect(topology.ansible.systems.cloud).toEqual({ ...cloud, cloud: 'admin' });
  expect(scenarios[0].expect).toContainEqual({ measure: 'refused-tokens', atMost: 0 });
});

test('the cloud survives the power cut of a controller', WITHIN, async () => {
  const { verdict, output } = await runIn(example());
  expect(differences(verdict, { failsBy: [] }), output).toEqual([]);
});

test('Fernet keys that differ between the controllers fail', WITHIN, async () => {
  const cwd = example();
  const changed = await changedExample(ANSIBLE_EXAMPLES, 'keystone', 'harmful-keys-differ');
  // Its keys are installed before the load, which saves provisioning it.
  const playbook = { revision: join(changed, 'blackstart.yaml'), arguments: ['--tags', 'keys'] };
  const file = fileIn(cwd);
  const [scenario] = file.scenarios;
  Object.assign(scenario, {
    setup: [{ step: { playbook }, target: 'all' }],
    // Projects would fail at random, and the run would wait minutes for their recovery.
    workloads: scenario.workloads.filter((one: object) => 'held-tokens' in one),
    schedule: [{ at: '1s', fault: { none: { lasts: '1s' } }, target: 'all' }],
    expect: scenario.expect.filter((one: unknown) => one !== 'nothing-lost'),
  });
  writeFileSync(join(cwd, 'blackstart.yaml'), stringify(file));
  const { verdict, output } = await runIn(cwd);
  const failed = verdict.judgements.filter((one) => one.verdict === 'fail');
  expect(verdict.kind, output).toBe('fail');
  expect(
    failed.map(({ measure }) => measure.name),
    output,
  ).toContain('refused-tokens');
});
