import { mkdirSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect, onTestFinished, type TestContext, test } from 'vitest';
import { setUpCompose } from '../../../cli/testing/compose-examples.ts';
import { silent } from '../../../core/async/progress.ts';
import { runProgram } from '../../../core/run-program.ts';
import { temporaryFolder } from '../../../core/testing/temporary-folder.ts';
import type { Cluster } from '../../../model/scenario/platform.ts';
import { compose } from '../../../run/public-api.ts';
import { exec } from '../../docker/api/exec.ts';
import { helperRun } from '../../docker/api/labels.ts';
import { BUSYBOX } from '../../docker/api/tools.ts';
import { findLeftovers } from '../../docker/cleanup/leftovers.ts';
import type { Ready } from '../../docker/setup/set-up.ts';
import { prepare } from '../platform.ts';
import type { ComposeSource } from '../project/plan.ts';
import { composeCommand } from '../project/program.ts';
import { resolveIfValid } from '../project/resolve.ts';

let ready: Ready;
beforeAll(async () => {
  ready = await setUpCompose();
});

const sourceIn = (folder: string): ComposeSource => ({
  files: [join(folder, 'compose.yaml')],
  envFiles: [],
  profiles: [],
});

async function start(folder: string, run: string): Promise<Cluster> {
  const topology = compose({ files: [join(folder, 'compose.yaml')], systems: {} });
  const prepared = await prepare(topology, { ...ready, env: process.env, progress: silent });
  return prepared.open({ keep: 'no' }).provision(topology, {
    run,
    progress: silent,
    needs: new Set(['disks']),
    onLog: () => undefined,
  });
}

async function outputIn(container: string, script: string): Promise<string> {
  const { docker } = ready;
  return (await exec(docker, docker.getContainer(container), ['bash', '-c', script])).output.trim();
}

const IDLE = 'image: $BLACKSTART_BASE_IMAGE, command: [sleep, infinity], init: true';
const BUILD = 'build: { context: ., args: { BASE: $BLACKSTART_BASE_IMAGE } }';
const bound = (folder: string): string =>
  `{ driver_opts: { type: none, o: bind, device: $PWD/${folder} } }`;

const PROJECT = `
services:
  app:
    ${BUILD}
    command: [sleep, infinity]
    init: true
    isolation: default
    ulimits: { core: 0 }
    mem_limit: 100m
    memswap_limit: -1
    networks: { a: { priority: 9 }, b: , c: }
    volumes: [empty:/empty, full:/full, bare:/bare:nocopy]
  db:
    <<: { ${IDLE} }
    networks:
      a: { ipv4_address: 10.78.1.9, aliases: [only-a] }
      b: { ipv4_address: 10.78.2.9 }
      c: { ipv4_address: 10.78.3.9 }
  user:
    ${BUILD}
    user: "4321"
    cap_drop: [ALL]
    cap_add: [CHOWN]
    read_only: true
    network_mode: none
    stop_signal: SIGKILL
    environment: { TMPDIR: /dev/shm, LD_LIBRARY_PATH: /none }
    ulimits: { stack: 16777216 }
networks:
  a: { internal: true, ipam: { config: [{ subnet: 10.78.1.0/24 }] } }
  b:
    driver_opts: { com.docker.network.driver.mtu: 9000 }
    ipam: { config: [{ subnet: 10.78.2.0/24, aux_addresses: { vip: 10.78.2.2 } }] }
  c:
    driver_opts: { com.docker.network.driver.mtu: 1400 }
    ipam: { config: [{ subnet: 10.78.3.0/24 }] }
volumes: { empty: ${bound('empty')}, full: ${bound('full')}, bare: ${bound('bare')} }
`;

/** Commands in `app`, with their output. */
const EXPECTED: Readonly<Record<string, string>> = {
  "getent ahostsv4 db only-a | awk '/STREAM/ { print $1 }'": '10.78.2.9\n10.78.1.9',
  "hostname -I | grep -o '10.78.2.[0-9]*'": '10.78.2.3',
  'sort /sys/class/net/eth*/mtu | grep -E "1400|9000"': '1400\n9000',
  'stat -c %u /empty': '4321',
  'find /empty /full /bare -type f': '/empty/of-image\n/full/of-host',
  'ulimit -Hc': '0',
};

async function observe(container: string): Promise<object> {
  const outputs: Record<string, string> = {};
  for (const script of [...Object.keys(EXPECTED), 'ulimit -Sn; ulimit -Hn', PROCESSES])
    outputs[script] = await outputIn(container, script);
  const { HostConfig: host } = await ready.docker.getContainer(container).inspect();
  return { ...outputs, ulimits: host.Ulimits, swap: host.MemorySwap };
}

/** What process 1 and a command may do. Docker's seccomp profile refuses `unshare`. */
const PROCESSES = `grep -hE '^(Name|Uid|Cap|NoNewPrivs|Seccomp:|Spec|SigIgn)' /proc/{1,self}/status
grep stack /proc/1/limits; grep -azE 'TMPDIR|LD_' /proc/1/environ | sort -z; ls /proc/1/fd
unshare --user true 2>&1; /setuid-id -u`;

test('a container has the same names, addresses, volumes, limits and privileges as after docker compose up', async () => {
  const folder = temporaryFolder({
    'compose.yaml': PROJECT,
    // Docker gives the folder of the host this owner and mode, and the test must be able to remove it.
    Dockerfile: `ARG BASE
FROM $BASE
RUN for one in /empty /full /bare; do install -d -m 777 -o 4321 $one && touch $one/of-image; done
RUN install -m 4755 /usr/bin/id /setuid-id
CMD ["sleep", "infinity"]`,
    'full/of-host': '',
  });
  for (const name of ['empty', 'bare']) mkdirSync(join(folder, name));
  const { run } = helperRun('compose');
  await using _ = await start(folder, run);
  const app = `blackstart-${run}-app-app`;
  const inRun = await observe(app);
  expect(inRun).toMatchObject(EXPECTED);
  expect(await outputIn(app, `${BUSYBOX} ping -c 1 -s 8900 10.78.2.9`)).toContain(
    ' 0% packet loss',
  );
  expect(readdirSync(join(folder, 'empty'))).toEqual([]);

  const [program, ...words] = [...composeCommand(sourceIn(folder)), '-p', run];
  const plainCompose = async (...more: readonly string[]) => {
    await runProgram(program, [...words, ...more], {
      cwd: folder,
      env: { ...process.env, PWD: folder },
    });
  };
  onTestFinished(async () => {
    await plainCompose('down', '--volumes');
    for (const name of ['app', 'user']) await ready.docker.getImage(`${run}-${name}`).remove();
  }, 120_000);
  await plainCompose('up', '--detach');
  expect(inRun).toEqual(await observe(`${run}-app-1`));
  const ofUser = await outputIn(`blackstart-${run}-user-user`, PROCESSES);
  expect(ofUser).toMatch(/TMPDIR.*\n0$/s);
  expect(ofUser).toBe(await outputIn(`${run}-user-1`, PROCESSES));
});

const SYNCS = `
services:
  db: { ${IDLE}, restart: always, volumes: [/data] }
  backup:
    image: $BLACKSTART_BASE_IMAGE
    command: [sh, -c, "while ${BUSYBOX} sync; do touch /dev/shm/main; sleep 0.5; done"]
    healthcheck: { test: "sync && touch /dev/shm/check", interval: 1s }
    user: "4321"
    cap_drop: [ALL]
    read_only: true`;

test('sync flushes the disk of its own machine, and no other', async () => {
  const { run } = helperRun('compose');
  await using cluster = await start(temporaryFolder({ 'compose.yaml': SYNCS }), run);
  const inside = (name: string, script: string) =>
    outputIn(`blackstart-${run}-${name}-${name}`, script);
  const power = cluster.machines.find(({ name }) => name === 'db')?.power;
  await inside('db', 'echo kept | tee /a /data/a; sync; echo lost | tee /b /data/b');
  // The second round has begun after the writes.
  const round = 'rm -f main check; until [ -e main -a -e check ]; do sleep 0.2; done';
  await inside('backup', `cd /dev/shm; sync; ${round}; ${round}`);
  await power?.cut();
  await power?.restore();
  expect(await inside('db', 'sync && cat /[ab] /data/*')).toBe('kept\nkept');
});

function needsPreStart({ skip }: TestContext): void {
  const folder = temporaryFolder({
    'compose.yaml': 'services: { a: { image: a, pre_start: [{ command: a }] } }',
  });
  skip(
    resolveIfValid(sourceIn(folder)) === undefined,
    'missing pre_start: this Compose is too old for it',
  );
}

test('the hooks of pre_start run once before all replicas, also from an image that the project builds', async (context) => {
  needsPreStart(context);
  const folder = temporaryFolder({
    Dockerfile: 'ARG BASE\nFROM $BASE\nRUN echo second > /of-tool',
    labels: 'team=shop',
    'compose.yaml': `
services:
  tool: { image: shop/tool, ${BUILD}, profiles: [tools] }
  db:
    <<: { ${IDLE} }
    command: [sh, -c, "cp /data/log /seen; exec sleep infinity"]
    scale: 2
    label_file: labels
    volumes: [data:/data]
    pre_start:
      - command: [sh, -c, "echo first >> /data/log"]
      - { image: shop/tool, command: [sh, -c, "cat /of-tool >> /data/log"] }
volumes: { data: }`,
  });
  const { run } = helperRun('compose');
  await using _ = await start(folder, run);
  const replica = `blackstart-${run}-db-2-db-2`;
  expect(await outputIn(replica, 'cat /seen /data/log')).toBe('first\nsecond\nfirst\nsecond');
  expect((await ready.docker.getContainer(replica).inspect()).Config.Labels['team']).toBe('shop');
});

test('a hook that fails ends the start, and leaves nothing behind', async (context) => {
  needsPreStart(context);
  const folder = temporaryFolder({
    'compose.yaml': `services: { db: { ${IDLE}, volumes: [/data], pre_start: [{ command: [sh, -c, "exit 7"] }] } }`,
  });
  const { run } = helperRun('compose');
  await expect(start(folder, run)).rejects.toThrow(/pre_start.*code 7/);
  expect(await findLeftovers(ready.docker, run)).toEqual([]);
});
