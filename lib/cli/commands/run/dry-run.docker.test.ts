import { beforeAll, expect, test } from 'vitest';
import { temporaryFolder } from '../../../core/testing/temporary-folder.ts';
import { setUpCompose } from '../../testing/compose-examples.ts';
import { runInProcess } from '../../testing/run-in-process.ts';

beforeAll(async () => {
  await setUpCompose();
});

function dryRun(protocol: string, workload: string): ReturnType<typeof runInProcess> {
  const cwd = temporaryFolder({
    'compose.yaml': 'services: { store: { image: store } }',
    'blackstart.yaml': `
topology:
  compose: { files: [compose.yaml], systems: { kv: { nodes: [store], protocol: ${protocol} } } }
scenarios:
  - name: start
    title: The project starts
    workloads: [${workload}: { on: kv }]
    schedule: [{ at: 1s, fault: { none: { lasts: 1s } }, target: all }]
    expect: []`,
  });
  return runInProcess(['run', '--dry-run'], { cwd });
}

test.for([
  ['redis', 'set', 'start the services that stayed down, and read the data on every node'],
  ['http', 'requests', 'stop the load; no workload has data to read'],
] as const)(
  'the plan for a project with %s has no final restart',
  async ([protocol, workload, final]) => {
    expect((await dryRun(protocol, workload)).stdout).toContain(`  final   ${final}\n`);
  },
);

test('the error for a missing client service names the page about clients', async () => {
  const { stderr } = await dryRun('client, client: load', 'set');
  expect(stderr).toMatch(/found 'load'.*compose-client\.md/s);
  expect(stderr).not.toContain('scenarios.md');
});
