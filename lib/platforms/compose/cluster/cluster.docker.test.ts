import { readFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { networkInterfaces } from 'node:os';
import { join } from 'node:path';
import { beforeAll, expect, onTestFinished, test } from 'vitest';
import { setUpCompose } from '../../../cli/testing/compose-examples.ts';
import { silent } from '../../../core/async/progress.ts';
import { temporaryFolder } from '../../../core/testing/temporary-folder.ts';
import { faults } from '../../../faults/index.ts';
import { compose } from '../../../run/public-api.ts';
import { runScenario } from '../../../run/run-scenario.ts';
import { readScenario } from '../../../scenario/files/read-scenario.ts';
import { helperRun } from '../../docker/api/labels.ts';
import { findLeftovers } from '../../docker/cleanup/leftovers.ts';
import type { Ready } from '../../docker/setup/set-up.ts';
import { prepare } from '../platform.ts';

let ready: Ready;
beforeAll(async () => {
  ready = await setUpCompose();
});

const PROJECT = `
name: shop
include: [more/compose.yaml]
x-idle: &idle
  image: \${BLACKSTART_BASE_IMAGE}
  command: [sleep, infinity]
  init: true
services:
  app:
    <<: *idle
    image: shop/app
    build: { context: ., args: { BASE: "$BLACKSTART_BASE_IMAGE" } }
    hostname: app.shop.test
    user: "65534"
    environment: { GREETING: "\${GREETING} costs $$5" }
    ports: ["127.0.0.1:18080:80"]
    privileged: true
    networks: { front: { ipv4_address: 10.77.0.5 }, back: }
    configs: [motd]
    secrets: [token, from-env]
    volumes: [./data:/data, ./settings.ini:/settings.ini, prepared:/prepared]
    depends_on: { job: { condition: service_completed_successfully } }
  job:
    <<: *idle
    command: [sh, -c, "sleep 1; echo done > /prepared/mark"]
    volumes: [prepared:/prepared]
  worker:
    <<: *idle
    deploy: { replicas: 2 }
    networks: { back: { aliases: [pool] } }
  outsider: { <<: *idle, networks: [front], profiles: [extra] }
  unused: { <<: *idle, profiles: [never] }
networks:
  front: { ipam: { config: [{ subnet: 10.77.0.0/24 }] } }
  back:
volumes: { prepared: }
configs: { motd: { content: "hello \${GREETING}" } }
secrets: { token: { file: token.txt }, from-env: { environment: API_VALUE } }
`;

test('a project runs as its files say, and reaches neither the host nor its files', async () => {
  const folder = temporaryFolder({
    'compose.yaml': PROJECT,
    'override.yaml': 'services: { app: { working_dir: /data } }',
    'more/compose.yaml':
      'services: { included: { image: "$BLACKSTART_BASE_IMAGE", command: [sleep, infinity] } }',
    Dockerfile:
      'ARG BASE\nFROM $BASE\nRUN --mount=type=tmpfs,target=/scratch echo built > /built\n',
    '.env': 'GREETING=tea\nAPI_VALUE=from-the-env-file\n',
    'token.txt': 'token-of-the-file',
    'data/kept': 'mine',
    'settings.ini': 'mine',
  });
  const topology = compose({
    files: ['compose.yaml', 'override.yaml'].map((name) => join(folder, name)),
    profiles: ['extra'],
    systems: {},
  });
  const { docker } = ready;
  const prepared = await prepare(topology, { ...ready, env: process.env, progress: silent });
  const platform = prepared.open({ keep: 'no' });
  const { run } = helperRun('compose');
  {
    await using cluster = await platform.provision(topology, {
      run,
      progress: silent,
      needs: new Set(['disks']),
      onLog: () => undefined,
    });
    const services = cluster.machines.flatMap((machine) => machine.services);
    const inside = async (name: string, script: string) =>
      (
        await services.find((one) => one.name === name)?.exec(['bash', '-c', script])
      )?.output.trim();
    expect(cluster.machines.map(({ name }) => name)).toEqual([
      'app',
      'included',
      'outsider',
      'worker-1',
      'worker-2',
    ]);
    expect(services.map(({ name }) => name)).not.toContain('job');
    expect(
      await inside(
        'app',
        'id -u; uname -n; pwd; echo $GREETING; cat /built /prepared/mark /motd; echo; cat /run/secrets/*',
      ),
    ).toBe(
      '65534\napp.shop.test\n/data\ntea costs $5\nbuilt\ndone\nhello tea\nfrom-the-env-filetoken-of-the-file',
    );
    expect(await inside('app', 'hostname -I')).toMatch(/^172\.\d+\.0\.\d+ 10\.77\.0\.5$/);
    const resolved = (name: string, host: string) =>
      inside(name, `getent ahostsv4 ${host} | grep -c STREAM`);
    expect(
      await Promise.all(['worker', 'pool', 'shop-worker-2'].map((host) => resolved('app', host))),
    ).toEqual(['2', '2', '1']);
    expect(await inside('outsider', 'getent hosts app')).toMatch(/^10\.77\.0\.5 /);
    expect(await resolved('outsider', 'worker')).toBe('0');

    // A server of this test represents the host's services.
    const host = cluster.machines[0]?.address.replace(/\d+$/, '1') ?? '';
    const server = createServer((socket) => socket.end()).listen(18_081, host);
    onTestFinished(() => void server.close());
    const connects = (address: string, port: number) =>
      inside('outsider', `timeout 3 bash -c ': < /dev/tcp/${address}/${port}' 2>&1`);
    expect(await connects(host, 18_081)).toMatch(/unreachable/);
    expect(await connects('10.77.0.5', 1)).toMatch(/refused/);
    expect(await connects((await inside('worker-1', 'hostname -i')) ?? '', 1)).toMatch(
      /unreachable/,
    );
    expect(JSON.stringify(networkInterfaces())).not.toContain('10.77.0.');
    expect(readFileSync('/proc/net/route', 'utf8')).not.toContain('00004D0A');

    const containers = await docker.listContainers({ filters: { name: [run] } });
    expect(containers.flatMap(({ Ports }) => Ports).filter(({ PublicPort }) => PublicPort)).toEqual(
      [],
    );
    for (const { Id: id } of containers) {
      const { Name: name, HostConfig: settings } = await docker.getContainer(id).inspect();
      expect(settings.SecurityOpt, name).toContain('label=disable');
    }
    const { HostConfig } = await docker.getContainer(`blackstart-${run}-app-app`).inspect();
    expect([
      HostConfig.Privileged,
      HostConfig.CapAdd.map((one: string) => one.replace('CAP_', '')).toSorted(),
    ]).toEqual([false, ['NET_ADMIN', 'NET_BROADCAST', 'NET_RAW', 'SYS_ADMIN']]);
    // No process keeps SYS_ADMIN. These are Docker's default capabilities and the three of the network.
    expect(await inside('app', 'grep -hs CapBnd /proc/[0-9]*/status | sort -u')).toBe(
      'CapBnd:\t00000000a8043dfb',
    );
    await docker
      .getContainer(`blackstart-${run}-app-app`)
      .exec({ User: '0', Cmd: ['sh', '-c', 'echo run | tee /data/kept /data/new /settings.ini'] })
      .then((exec) => exec.start({}));
    await expect
      .poll(() => inside('app', 'cat /data/kept /data/new /settings.ini'), { timeout: 30_000 })
      .toBe('run\nrun\nrun');
    expect(
      ['data/kept', 'settings.ini'].map((name) => readFileSync(join(folder, name), 'utf8')),
    ).toEqual(['mine', 'mine']);
    await expect(docker.getImage('shop/app').inspect()).rejects.toThrow(/no such image/i);
  }
  expect(await findLeftovers(docker, run)).toEqual([]);
});

/** memcached and its libraries, without a shell. */
const NO_SHELL = `
ARG BASE
FROM $BASE AS full
RUN apt-get update && apt-get install -y --no-install-recommends memcached
RUN mkdir /only && for file in /usr/bin/memcached $(ldd /usr/bin/memcached | grep -o '/[^ ]*'); do cp -L --parents $file /only; done
FROM scratch
COPY --from=full /only /
USER 11211
VOLUME /data
ENTRYPOINT ["/usr/bin/memcached"]
`;

const EVERY_FAULT = `
none: { lasts: 1s }
reset-peers: { lasts: 10ms }
link-down: { lasts: 1s }
dns: { lasts: 1s, answer: nxdomain }
kill: { downFor: 1s }
crash: { program: memcached, lasts: 1s }
stop: { downFor: 1s }
restart: {}
pause: { lasts: 1s }
power-cycle: { bmc: off, offFor: 1s }
reboot: { offFor: 1s }
partition: { lasts: 1s, clients: with-others }
unplug: { lasts: 1s }
bmc-unreachable: { lasts: 1s }
degrade: { lasts: 2s, delayMs: 50 }
reset: { lasts: 1s }
clock-skew: { lasts: 1s, jumpMs: 60s }
disk-full: { lasts: 1s }
disk-slow: { lasts: 1s, delayMs: 100 }
disk-stall: { lasts: 2s }
disk-error: { lasts: 1s }
disk-read-only: { lasts: 1s }
cpu-starve: { lasts: 1s, cpus: 0.05 }
memory-squeeze: { lasts: 1s, memoryMiB: 32 }
file-damage: { damage: flipped-bits, file: /data/file, offFor: 1s }
disk-wipe: { offFor: 1s }
replace: { offFor: 1s, address: new }`
  .trim()
  .split('\n');

test('every fault is proven on an image without a shell', async () => {
  const base = 'args: { BASE: "$BLACKSTART_BASE_IMAGE" }';
  const folder = temporaryFolder({
    Dockerfile: NO_SHELL,
    secret: 'of-the-bmc',
    'cib.xml':
      '<configuration><primitive id="fence-peer" class="stonith" type="fence_ipmilan"/></configuration>',
    'compose.yaml': `
services:
  target: { image: no-shell, build: { context: ., ${base} }, restart: always, mem_limit: 200m }
  peer: { image: no-shell, volumes: ['./cib.xml:/var/lib/pacemaker/cib/cib.xml:ro'], hostname: peer }`,
    'faults.yaml': `
name: every-fault
title: Every fault
topology:
  compose:
    files: [compose.yaml]
    bmcs: { target: { address: 10.9.0.1, user: op, password: { file: secret } } }
    systems: { hit: { protocol: memcached, nodes: [target] }, loaded: { protocol: memcached, nodes: [peer] } }
workloads: [cache: { on: loaded, ratePerSecond: 20 }]
setup:
  - { step: { exec: { command: 'echo kept > /data/file', user: '0' } }, target: { named: [target] } }
  - { step: { exec: { command: '(sleep 600 | nc target 11211) >&- 2>&- &' } }, target: { named: [peer] } }
schedule:
${EVERY_FAULT.map((fault, index) => `  - { at: ${index === 0 ? '0s' : 'after recovery'}, jitterMs: 0, fault: { ${fault} }, target: { named: [target] } }`).join('\n')}
expect: []
timing: { steadyMs: 500ms, stabilityMs: 200ms }`,
  });
  const { report } = await runScenario(readScenario(join(folder, 'faults.yaml')), {
    reports: join(folder, 'reports'),
  });
  const { events } = report.history;
  expect(events.of('end')[0]?.error).toBeUndefined();
  expect(
    events
      .of('injection')
      .map(({ fault }) => fault)
      .toSorted(),
  ).toEqual(faults.map(({ kind }) => kind).toSorted());
  const steps = [...events.of('injected'), ...events.of('healed')];
  expect(steps.filter(({ proofs }) => proofs.length > 0)).toHaveLength(2 * faults.length);
  expect(steps.flatMap(({ proofs }) => proofs).filter(({ holds }) => !holds)).toEqual([]);
  expect(events.of('phase').at(-1)?.down).toEqual([]);
  expect(report.verdict.gaps.find(({ code }) => code === 'cannot-fence')?.because).toContain(
    'fence-peer has no BMC for peer',
  );
});
