import { mkdirSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect, onTestFinished, type TestContext, test } from 'vitest';
import { setUpCompose } from '../../../cli/testing/compose-examples.ts';
import { silent } from '../../../core/async/progress.ts';
import type { Cluster } from '../../../core/model/platform.ts';
import { temporaryFolder } from '../../../core/testing/temporary-folder.ts';
import { compose } from '../../../run/public-api.ts';
import { exec } from '../../docker/api/exec.ts';
import { helperRun } from '../../docker/api/labels.ts';
import { findLeftovers } from '../../docker/cleanup/leftovers.ts';
import { runProgram } from '../../docker/host/run-program.ts';
import type { Ready } from '../../docker/setup/set-up.ts';
import { prepare } from '../platform.ts';
import type { ComposeSource } from '../project/plan.ts';
import { composeCommand } from '../project/program.ts';
import { resolveIfValid } from '../project/resolve.ts';
import { BUSYBOX } from './tools.ts';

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
  for (const script of [...Object.keys(EXPECTED), 'ulimit -Sn; ulimit -Hn'])
    outputs[script] = await outputIn(container, script);
  const { HostConfig: host } = await ready.docker.getContainer(container).inspect();
  return { ...outputs, ulimits: host.Ulimits, swap: host.MemorySwap };
}

test('a container has the same names, addresses, volumes and limits as after docker compose up', async () => {
  const folder = temporaryFolder({
    'compose.yaml': PROJECT,
    // Docker gives the folder of the host this owner and mode, and the test must be able to remove it.
    Dockerfile: `ARG BASE
FROM $BASE
RUN for one in /empty /full /bare; do install -d -m 777 -o 4321 $one && touch $one/of-image; done`,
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
    await ready.docker.getImage(`${run}-app`).remove();
  }, 120_000);
  await plainCompose('up', '--detach');
  expect(inRun).toEqual(await observe(`${run}-app-1`));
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
