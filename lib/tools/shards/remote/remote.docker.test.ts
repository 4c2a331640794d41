import { once } from 'node:events';
import { globSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa, execaSync } from 'execa';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { userEnv, userManifest } from '../../../cli/testing/user-project.ts';
import { packageFolder } from '../../../core/package-folder.ts';
import { findLeftovers } from '../../../platforms/docker/cleanup/leftovers.ts';
import { type HostContainers, hostContainers } from '../testing/host-containers.ts';
import { startKubernetes, type TestCluster } from '../testing/kubernetes.ts';
import { type SshHosts, startSshHosts } from '../testing/ssh-hosts.ts';

// --on, from the installed package. Every host and pod has a Docker of its own, and all share this kernel.

const home = mkdtempSync(join(tmpdir(), 'blackstart-on-'));
const project = join(home, 'project');
const RUNNER = 'blackstart/test-runner:1';
const SSH_RUNNER = 'blackstart/test-runner:ssh';
const MINUTE = 60_000;

const scenario = (flush: string) => `
name: cut-${flush}
title: A server loses power
topology: { ledger: { flush: ${flush} } }
workloads: [{ set: { on: ledger, ratePerSecond: 50 } }]
schedule: [{ at: 1s, fault: { power-cycle: { offFor: 1s } }, target: { machine: 1 } }]
timing: { steadyMs: 1s, stabilityMs: 1s }
expect: [nothing-lost]
`;

const sh = (script: string, env = {}) =>
  execaSync('bash', ['-ec', script], {
    cwd: project,
    env: { ...userEnv, ...env },
    extendEnv: false,
  }).stdout;

function blackstart(line: string, env: object) {
  const child = execa(process.execPath, ['node_modules/.bin/blackstart', ...line.split(' ')], {
    cwd: project,
    env: { ...userEnv, ...env },
    reject: false,
    extendEnv: false,
  }).nodeChildProcess;
  let output = '';
  for (const stream of [child.stdout, child.stderr]) stream?.on('data', (text) => (output += text));
  const ended = once(child, 'close').then(([code]) => ({ code, output }));
  onTestFinished(async () => {
    child.kill('SIGTERM');
    await ended;
  }, 3 * MINUTE);
  return { child, ended, output: () => output };
}

const waitFor = (what: () => unknown) =>
  expect.poll(what, { timeout: 8 * MINUTE, interval: 1_000 }).toBeTruthy();

function merged(reports: string) {
  const [path = ''] = globSync(join(project, reports, 'merge-*', 'merge.json'));
  const stored = readFileSync(join(project, reports, 'runs.jsonl'), 'utf8')
    .trimEnd()
    .split('\n');
  return {
    ...JSON.parse(readFileSync(path, 'utf8')),
    stored: stored.map((line) => JSON.parse(line).results),
  };
}

function expectPasses(reports: string, count: number) {
  const { verdict, missing, doubled, trials, stored } = merged(reports);
  expect({ verdict, missing, doubled }).toEqual({ verdict: 'pass', missing: [], doubled: [] });
  expect(trials.map(({ trial }: { trial: number }) => trial)).toEqual(
    Array.from({ length: count }, (_, index) => index + 1),
  );
  const passed = stored.filter((run: { verdict: string }) => run.verdict === 'pass');
  expect(new Set(passed.map(({ seed }: { seed: number }) => seed)).size).toBe(count);
  for (const { blows } of passed)
    expect(blows).toMatchObject([{ fault: 'power-cycle', proven: true }]);
  expect(globSync(join(project, reports, 'job-*'))).toEqual([]);
}

let containers: HostContainers;

/** The loop devices of this kernel, except those of the runs in progress in this host's Docker. */
const loopsOfOtherHosts = async (): Promise<readonly string[]> =>
  (await findLeftovers(containers.ready.docker))
    .filter(({ owner }) => owner !== 'alive')
    .flatMap(({ loops }) => loops);

beforeAll(async () => {
  containers = await hostContainers(['machine', 'ledger']);
  mkdirSync(project);
  writeFileSync(join(project, 'package.json'), JSON.stringify(userManifest));
  for (const flush of ['before', 'never'])
    writeFileSync(join(project, `${flush}.yaml`), scenario(flush));
  sh(`node ${packageFolder}/bin/build.js ../package && cd .. && npm pack --silent ./package`);
  sh('npm install --prefer-offline --no-audit --no-fund ../blackstart-*.tgz');
  sh(`npx --no blackstart prepare before.yaml --runner ${RUNNER}`);
}, 30 * MINUTE);

afterAll(async () => {
  await containers?.[Symbol.asyncDispose]();
  sh(`docker rmi ${RUNNER} ${SSH_RUNNER} || true`);
  rmSync(home, { recursive: true, force: true });
});

describe('over SSH', { timeout: 15 * MINUTE }, () => {
  let ssh: SshHosts;
  const hostNamed = (name: string) => ssh.hosts.get(name) ?? expect.unreachable();
  const isInTrial = async (name: string) =>
    (await hostNamed(name).run('docker ps --quiet --filter name=ledger')) !== '';

  beforeAll(async () => {
    const dockerfile = `FROM ${await containers.build('ssh-host')}\nCOPY --from=${RUNNER} /opt/blackstart /opt/blackstart\nCOPY --from=${RUNNER} /opt/images.tar /opt/`;
    sh(`echo '${dockerfile}' | docker build --tag ${SSH_RUNNER} -`);
    ssh = await startSshHosts(containers, { image: SSH_RUNNER, count: 3, folder: home });
    for (const host of ssh.hosts.values()) await host.run('start-docker');
    writeFileSync(
      join(project, 'hosts.txt'),
      '\uFEFF# the lab\r\nhost-1\r\nhost-2  # the old one\r\n\r\nhost-3\r\n',
    );
  }, 15 * MINUTE);

  afterAll(
    () =>
      void sh(
        `docker rm --force --volumes ${[...ssh.hosts.values()].map(({ id }) => id).join(' ')}`,
      ),
  );

  test('an interrupted job leaves nothing on the hosts, and goes on without repeating a verdict', async () => {
    const line = 'run never.yaml --trials 5 --seed 1 --on hosts.txt --shards 5 --reports resumed';
    const first = blackstart(line, ssh.env);
    await waitFor(() => /[34] of 5 shards are back/.test(first.output()));
    first.child.kill('SIGINT');
    expect((await first.ended).code, first.output()).toBe(3);
    for (const host of ssh.hosts.values())
      expect(
        await host.run('docker ps --all --quiet; ls -A ~/.cache/blackstart | grep job- || true'),
      ).toBe('');
    const before = globSync('resumed/job-*/shards/*/*/*/results.json', { cwd: project }).map(
      (path) => path.split('/').at(-2),
    );
    expect(before.length).toBeGreaterThanOrEqual(3);

    const { code, output } = await blackstart(line, ssh.env).ended;
    expect(output).toMatch(/continuing job-.*: [34] of 5 shards have their verdict/);
    expect(output).toMatch(/fail: 5 of 5 trials, .*lost-writes/);
    expect(code).toBe(1);
    expect(merged('resumed').trials.map(({ folder }: { folder: string }) => folder)).toEqual(
      expect.arrayContaining(before),
    );
  });

  test('six power cuts give one verdict, although one of three hosts is lost', async () => {
    const job = blackstart(
      'run before.yaml --trials 6 --seed 1 --on hosts.txt --shards 4 --reports ssh',
      ssh.env,
    );
    await waitFor(() => isInTrial('host-2'));
    sh(`docker kill ${hostNamed('host-2').id}`);
    const { code, output } = await job.ended;
    expect(code, output).toBe(0);
    expectPasses('ssh', 6);
    expect(new Set(merged('ssh').shards.map(({ host }: { host: string }) => host))).toEqual(
      new Set(['host-1', 'host-3']),
    );
    // The other hosts have removed the loop devices of the lost one.
    expect(await loopsOfOtherHosts()).toEqual([]);
  });
});

describe('on Kubernetes', { timeout: 15 * MINUTE }, () => {
  let cluster: TestCluster;
  const kubectl = (words: string) => sh(`kubectl ${words}`, cluster.env).trim();
  const on = `--on kubernetes --runner ${RUNNER} --pod-spec small.yaml`;
  /** The name of a pod whose Docker runs a cluster. */
  const podInTrial = () =>
    kubectl('get pods --field-selector status.phase=Running --output name')
      .split('\n')
      .find(
        (pod) =>
          pod !== '' &&
          kubectl(`exec ${pod} -- docker ps --quiet --filter name=ledger || true`) !== '',
      );

  beforeAll(async () => {
    cluster = await startKubernetes(containers, { image: RUNNER, folder: home });
    writeFileSync(
      join(project, 'small.yaml'),
      'containers: [{ name: runner, resources: { requests: { cpu: 900m } } }]',
    );
  }, 20 * MINUTE);

  test('four power cuts give one verdict, although a pod is killed', async () => {
    const job = blackstart(
      `run before.yaml --trials 4 --seed 1 --shards 2 --reports pods ${on}`,
      cluster.env,
    );
    let pod: string | undefined;
    await waitFor(() => (pod = podInTrial()));
    kubectl(`delete ${pod} --grace-period=1`);
    const { code, output } = await job.ended;
    expect(code, output).toBe(0);
    expect(output).toContain('ended without results');
    expectPasses('pods', 4);
    expect(kubectl('get jobs,pods --output name')).toBe('');
    expect(await loopsOfOtherHosts()).toEqual([]);
  });

  test('a pod that ends with a verdict is not retried', async () => {
    const job = blackstart(
      `run never.yaml --trials 2 --shards 2 --reports failing ${on}`,
      cluster.env,
    );
    const { code, output } = await job.ended;
    expect(code, output).toBe(1);
    expect(merged('failing').stored).toHaveLength(2);
    const [name] = /blackstart-\d{8}-\d{6}-\w+/.exec(output) ?? [];
    expect(
      kubectl(
        `get events --field-selector reason=SuccessfulCreate,involvedObject.name=${name} --output name`,
      ).split('\n'),
    ).toHaveLength(2);
  });

  test('Ctrl-C removes the Job, its pods and their loop devices', async () => {
    const job = blackstart(
      `run before.yaml --trials 50 --shards 1 --reports interrupted ${on}`,
      cluster.env,
    );
    await waitFor(podInTrial);
    job.child.kill('SIGINT');
    expect((await job.ended).code, job.output()).toBe(3);
    expect(kubectl('get jobs,pods --output name')).toBe('');
    expect(await loopsOfOtherHosts()).toEqual([]);
  });

  test('a namespace that forbids privileged pods gets the cluster’s own reason', async () => {
    kubectl('label namespace default pod-security.kubernetes.io/enforce=baseline');
    const { code, output } = await blackstart(
      `run before.yaml --reports refused ${on}`,
      cluster.env,
    ).ended;
    expect(output).toMatch(/no pod of the Job .* starts: .*violates PodSecurity/);
    expect(code).toBe(3);
    expect(kubectl('get jobs --output name')).toBe('');
  });
});
