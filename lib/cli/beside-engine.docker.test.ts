import { once } from 'node:events';
import {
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
import { execa, execaSync } from 'execa';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { packageFolder } from '../core/package-folder.ts';
import {
  type HostContainer,
  type HostContainers,
  hostContainers,
} from '../tools/shards/testing/host-containers.ts';
import { userEnv, userManifest } from './testing/user-project.ts';

// The installed package, and an engine in a network namespace of its own, without a route out. Like Docker Desktop,
// it has one folder of this host. To any other folder it is an engine on another host.

const home = mkdtempSync(join(tmpdir(), 'blackstart-beside-'));
const shared = join(home, 'shared');
const socket = join(shared, 'docker.sock');
const MINUTE = 60_000;

const SCENARIO = `
name: cut
title: A server loses power
topology: { ledger: { flush: never } }
workloads: [{ set: { on: ledger, ratePerSecond: 50 } }]
schedule: [{ at: 1s, fault: { power-cycle: { offFor: 1s } }, target: { machine: 1 } }]
timing: { steadyMs: 1s, stabilityMs: 1s }
expect: [nothing-lost]
`;

const sh = (script: string, cwd: string) =>
  execaSync('bash', ['-ec', script], { cwd, env: userEnv, extendEnv: false }).stdout;

function blackstart(line: string, cwd: string) {
  const child = execa(process.execPath, ['node_modules/.bin/blackstart', ...line.split(' ')], {
    cwd,
    env: { ...userEnv, DOCKER_HOST: `unix://${socket}`, XDG_STATE_HOME: join(home, 'state') },
    stdin: 'ignore',
    reject: false,
    extendEnv: false,
  }).nodeChildProcess;
  let output = '';
  for (const stream of [child.stdout, child.stderr]) stream?.on('data', (text) => (output += text));
  return {
    child,
    output: () => output,
    ended: once(child, 'close').then(([code]) => ({ code, output })),
  };
}

let containers: HostContainers;
let engine: HostContainer;

const leftOnEngine = () =>
  engine.run(
    'docker ps --all --quiet; docker volume ls --quiet | grep -vxE "blackstart-(state|copies)" || true; docker network ls --quiet --filter type=custom; find /var/lib/docker/volumes -path "*/blackstart-copies/_data/*"',
  );

beforeAll(async () => {
  containers = await hostContainers(['machine', 'ledger']);
  const runner = containers.ready.images.get('runner') ?? '';
  const project = join(shared, 'project');
  mkdirSync(project, { recursive: true });
  writeFileSync(join(project, 'package.json'), JSON.stringify(userManifest));
  writeFileSync(join(project, 'cut.yaml'), SCENARIO);
  sh(`node ${packageFolder}/bin/build.js package && npm pack --silent ./package`, home);
  sh(
    `npm install --prefer-offline --no-audit --no-fund ${home}/blackstart-*.tgz && cp -a . ${home}/elsewhere`,
    project,
  );
  engine = await containers.start('engine', runner, shared);
  const hosts = JSON.stringify({ hosts: ['unix:///var/run/docker.sock', `unix://${socket}`] });
  await engine.run(
    `mkdir -p /etc/docker; echo '${hosts}' > /etc/docker/daemon.json; start-docker; chmod 666 ${socket}`,
  );
  sh(`docker save ${runner} | docker --host unix://${socket} load`, home);
}, 30 * MINUTE);

afterAll(async () => {
  await containers?.[Symbol.asyncDispose]();
  rmSync(home, { recursive: true, force: true });
});

test('--save and --load carry the images to an engine without a network', {
  timeout: 10 * MINUTE,
}, async () => {
  const project = join(shared, 'project');
  sh(`npx --no blackstart prepare cut.yaml --save ${home}/images.tar`, project);
  expect(await blackstart('prepare --load cut.yaml', project).ended).toMatchObject({
    code: 64,
    output: expect.stringContaining(
      'cut.yaml: expected a file that `blackstart prepare --save` has written',
    ),
  });
  expect(await blackstart(`prepare --load ${home}/images.tar`, project).ended).toMatchObject({
    code: 0,
    output: expect.stringContaining('blackstart/ledger:'),
  });
});

describe.each([
  ['a shared folder', join(shared, 'project'), 'with '],
  ['a folder that the engine cannot see', join(home, 'elsewhere'), 'with a copy of '],
])('in %s', { timeout: 10 * MINUTE }, (_, project, how) => {
  test('runs have their verdicts and their reports here, and leave nothing there', async () => {
    const { uid } = statSync(project);
    for (const runs of [1, 2]) {
      const { code, output } = await blackstart('run cut.yaml', project).ended;
      expect(output.match(/runs in a container beside them, .*/g)).toEqual([
        expect.stringContaining(`${how}${project} `),
      ]);
      expect(output).toMatch(/fail: .*lost-writes/);
      expect(code).toBe(1);
      expect(
        readFileSync(join(project, 'reports/runs.jsonl'), 'utf8').trimEnd().split('\n'),
      ).toHaveLength(runs);
      await expect.poll(leftOnEngine, { timeout: MINUTE, interval: 1_000 }).toBe('');
    }
    expect(globSync('reports/2*/report.html', { cwd: project })).toHaveLength(2);
    expect(statSync(join(project, 'reports/latest/report.html')).uid).toBe(uid);
    expect(readdirSync(project).filter((name) => name.startsWith('.blackstart'))).toEqual([]);
  });

  test('a cluster stays up between the commands that operate it', async () => {
    // With a copy, this is refused after the container has started.
    await blackstart(`replay ${project}/package.json`, project).ended;
    expect(await blackstart('up ledger flush=before', project).ended).toMatchObject({ code: 0 });
    // Docker Desktop refuses a path that is neither shared nor already in its virtual machine.
    const bound = await engine.run(
      `docker inspect --format '{{range .Mounts}}{{if eq .Type "bind"}}{{println .Source}}{{end}}{{end}}' $(docker ps --quiet --filter label=org.blackstart.beside)`,
    );
    expect(
      bound
        .trim()
        .split('\n')
        .filter((path) => !path.startsWith(shared))
        .toSorted(),
    ).toEqual(['/sys/fs/cgroup', '/var/run/docker.sock']);
    // Longer than an idle container stays.
    await new Promise((resolve) => setTimeout(resolve, 12_000));
    expect(await blackstart('fault pause ledger-1 --for 1s', project).ended).toMatchObject({
      code: 0,
    });
    expect(await blackstart('down', project).ended).toMatchObject({ code: 0 });
    expect(readFileSync(join(project, 'reports/latest/history.jsonl'), 'utf8')).toContain(
      '"pause"',
    );
  });

  test('Ctrl-C ends the run there', async () => {
    const run = blackstart('run cut.yaml --trials 50', project);
    await expect.poll(run.output, { timeout: 3 * MINUTE }).toContain('creating');
    run.child.kill('SIGINT');
    expect(await run.ended).toMatchObject({ code: 3, output: expect.stringContaining('SIGINT') });
    await expect.poll(leftOnEngine, { timeout: MINUTE, interval: 1_000 }).toBe('');
  });
});

test('a file outside the project is refused with the reason', async () => {
  expect(
    await blackstart('run ../shared/project/cut.yaml', join(home, 'elsewhere')).ended,
  ).toMatchObject({
    code: 64,
    output: expect.stringContaining('expected paths inside'),
  });
});
