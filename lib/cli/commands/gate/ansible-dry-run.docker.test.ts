import { join } from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { temporaryFolder } from '../../../core/testing/temporary-folder.ts';
import { runInProcess } from '../../testing/run-in-process.ts';

beforeEach(() => void vi.stubEnv('XDG_STATE_HOME', temporaryFolder()));
afterEach(() => void vi.unstubAllEnvs());

const projectFile = (more: string) => `
topology:
  ansible:
    command: sh tool "$@"
    rollout: sh tool "$@"
    arguments: [-e, '@test.yml']
    groups: [control]
    ${more}
    systems: { db: { protocol: redis, nodes: [control/redis] } }
scenarios:
  - name: blackout
    title: A blackout
    workloads: [set: { on: db }]
    schedule: [{ at: 1s, fault: { power-cycle: { offFor: 1s } }, target: all }]
    expect: [{ measure: rto.all, atMost: 60s }]
`;

const BASELINE = {
  'blackstart.yaml': projectFile(''),
  tool: 'ansible-playbook -i hosts -e @globals.yml "$@" site.yml',
  hosts: '[control]\nc1\n[compute]\nn[1:200]',
  'globals.yml': 'workers: 4\ntimeout: 5',
  'test.yml': 'workers: 1',
  'site.yml': '- hosts: all',
};

async function dryRun(change: Record<string, string>, ...more: string[]) {
  const [baseline, cwd] = [temporaryFolder(BASELINE), temporaryFolder({ ...BASELINE, ...change })];
  return runInProcess(['gate', '--baseline', baseline, '--dry-run', ...more], { cwd });
}

test('the dry run names the changes that the settings of the test hide', async () => {
  const change = {
    hosts: '[control]\nc1\n[compute]\nn[1:201]',
    'globals.yml': 'workers: 8\ntimeout: 9',
  };
  const { status, stderr, stdout } = await dryRun(change);
  expect(status, stderr).toBe(2);
  expect(stdout).toMatch(/workers.*test.yml overrides it/s);
  expect(stdout).toMatch(/other hosts.*`groups` leaves them out/s);
  expect(stderr).toContain('unknown: 2 differences are not judged');
  expect((await dryRun(change, '--accept', 'workers', 'hosts')).status).toBe(0);
});

test('the dry run names an upgrade without its command', async () => {
  const { status, stderr, stdout } = await dryRun({
    'blackstart.yaml': projectFile('controller: { requirements: requirements.txt }'),
    'requirements.txt': '--no-index',
  });
  expect(status, stderr).toBe(2);
  expect(stdout).toContain('a change of `controller` is an upgrade');
});

test("the candidate is not also tested with the baseline's software", async () => {
  const { status, stderr, stdout } = await dryRun({
    'blackstart.yaml': projectFile(
      'controller: { requirements: requirements.txt }\n    upgrade: sh tool "$@"',
    ),
    'requirements.txt': '--no-index',
  });
  expect(status, stderr).toBe(0);
  expect(stdout).toContain('samples: one of each fault of blackout, and more');
});

test.for([
  ['an upgrade', 'controller: { requirements: requirements.txt }', 0],
  ['another change', '', 2],
] as const)(
  'a collection for each release is a part of the tool only in an upgrade: %s',
  async ([, more, code]) => {
    const role = 'ansible_collections/site/ha/roles/db/defaults/main.yml';
    const releases = temporaryFolder({ [`1/${role}`]: 'workers: 2', [`2/${role}`]: 'workers: 3' });
    const fileFor = (release: number, own = '') =>
      projectFile(`folders: [., ${releases}/${release}]\n    upgrade: sh tool "$@"\n    ${own}`);
    const top = temporaryFolder(
      Object.fromEntries(
        Object.entries({ old: fileFor(1), new: fileFor(2, more) }).flatMap(([name, file]) =>
          Object.entries({
            ...BASELINE,
            'blackstart.yaml': file,
            'requirements.txt': '--no-index',
          }).map(([path, text]) => [`${name}/${path}`, text]),
        ),
      ),
    );
    const { status, stdout, stderr } = await runInProcess(
      ['gate', '--baseline', join(top, 'old'), '--dry-run'],
      { cwd: join(top, 'new') },
    );
    expect(status, stdout + stderr).toBe(code);
    expect(stdout).toMatch(
      code === 0 ? /upgrade: runs in the rehearsal/ : /not judged: .* workers/,
    );
  },
);

test('both dry runs name a missing image', async () => {
  const change = { 'blackstart.yaml': projectFile('containerImages: [example.com/absent/*:2]') };
  const message = "expected an image example.com/absent/*:2 in this host's Docker";
  expect(await dryRun(change)).toMatchObject({
    status: 64,
    stderr: expect.stringContaining(message),
  });
  const file = join(temporaryFolder({ ...BASELINE, ...change }), 'blackstart.yaml');
  expect((await runInProcess(['run', '--dry-run', file])).stdout).toContain(message);
});
