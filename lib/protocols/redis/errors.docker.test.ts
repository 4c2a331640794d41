import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { REDIS } from '../../clusters/built-in/redis/constants.ts';
import { serverPlan } from '../../clusters/built-in/redis/plan.ts';
import { monotonicClock } from '../../core/async/clock.ts';
import { eventually, type PollResult } from '../../core/async/eventually.ts';
import { silent } from '../../core/async/progress.ts';
import { within } from '../../core/async/within.ts';
import { fixtureFolder, packageFolder } from '../../core/package-folder.ts';
import { type Machine, serviceOf } from '../../model/cluster/machine.ts';
import type { Client, Outcome } from '../../model/scenario/system.ts';
import type { MachinePlan, Topology } from '../../model/scenario/topology.ts';
import { builtInPlatform } from '../../platforms/built-in/platform.ts';
import { setUp } from '../../platforms/docker/setup/set-up.ts';
import { openFailoverClient } from '../failover-client.ts';
import { PAGE_ELEMENTS } from '../final-read.ts';
import { DAMAGED, expectInventory, filled, INTACT } from '../testing/bulk.ts';
import { expectRangesRead } from '../testing/set-ranges.ts';
import { redisBulk } from './bulk.ts';
import { type Connection, connectRedis, connectWatcher, text } from './connection.ts';
import { redisRegister, redisSet } from './data-models.ts';
import { classify } from './errors.ts';
import { parseInfo } from './info.ts';
import { REDIS_PORT } from './options.ts';
import { BACK_OFF_MS, type RedisAccess, sessionOn } from './session.ts';

const WITHIN_MS = 10_000;
const waiting = { clock: monotonicClock, withinMs: WITHIN_MS } as const;

const kept = new AsyncDisposableStack();
/** A primary, its replica, and the only server of a Redis Cluster. */
let servers: readonly Machine[] = [];

beforeAll(async () => {
  const { images, ...ready } = await setUp({
    images: ['machine', REDIS],
    folder: join(packageFolder, 'images'),
    env: process.env,
    progress: silent,
  });
  const { machines } = kept.use(
    await builtInPlatform({ ...ready, images, keep: 'no' }).provision(topology, {
      run: `test-redis-errors-${process.pid}`,
      progress: silent,
      needs: new Set([]),
      onLog: () => undefined,
    }),
  );
  servers = machines;
  await Promise.all(machines.map((machine) => serviceOf(machine, REDIS).start()));
  for (const machine of machines) await send(machine, 'PING');
  await eventually(
    'the replica follows',
    async () => {
      const link = (await infoOf(server(2)))['master_link_status'];
      return link === 'up' ? { done: true as const } : { state: `link ${link}` };
    },
    waiting,
  );
});
afterAll(() => kept.disposeAsync());

const plain = serverPlan({
  config: fixtureFolder(REDIS),
  overlays: [],
  sentinels: 0,
  quorum: undefined,
  rejoin: 'as-it-was',
});

const machinePlan = (name: string, ...further: readonly string[]): MachinePlan => ({
  name,
  services: [
    {
      ...plain,
      environment: (self, all) => ({
        ...plain.environment(self, all),
        ...(further.includes('--cluster-enabled') ? { REDIS_PRIMARY: self.address } : {}),
      }),
      arguments: (self, all) => [...plain.arguments(self, all), ...further],
    },
  ],
});

const topology: Topology = {
  name: 'redis-errors',
  settings: {},
  machines: [
    machinePlan('errors-1', '--enable-debug-command', 'yes'),
    machinePlan('errors-2'),
    machinePlan('errors-3', '--cluster-enabled', 'yes'),
  ],
  systems: [],
};

function server(number: 1 | 2 | 3): Machine {
  const found = servers[number - 1];
  if (found === undefined) throw new RangeError(`no server ${number}`);
  return found;
}

/** Sends a command to a server in any state. Waits until the server accepts a connection. */
async function send(machine: Machine, ...words: readonly [string, ...string[]]): Promise<unknown> {
  const connection = await eventually(
    `${machine.name} answers`,
    async () => ({ done: await connectWatcher(machine.address, REDIS_PORT, WITHIN_MS) }),
    waiting,
  );
  try {
    return await connection.call(...words);
  } finally {
    connection.destroy();
  }
}

const infoOf = async (machine: Machine) => parseInfo(text(await send(machine, 'INFO')));

/** Changes a server's settings while `attempt` runs. */
async function configured<T>(
  machine: Machine,
  settings: Readonly<Record<string, readonly [during: string, after: string]>>,
  attempt: () => Promise<T>,
): Promise<T> {
  await using restored = new AsyncDisposableStack();
  for (const [name, [during, after]] of Object.entries(settings)) {
    restored.defer(async () => {
      await send(machine, 'CONFIG', 'SET', name, after);
    });
    await send(machine, 'CONFIG', 'SET', name, during);
  }
  return await attempt();
}

/** Waits for a server that is still loading. */
const connectServer = (host: string, port: number, withinMs: number) =>
  connectRedis({ host, port }, withinMs);

const connectTo = ({ address }: Machine) => connectServer(address, REDIS_PORT, WITHIN_MS);

/** Unlike the protocol's clients, these do not leave a replica, so that they get its errors. */
const access: RedisAccess = {
  open: (machines, options, execute) =>
    openFailoverClient({
      ...options,
      machines,
      backOffMs: BACK_OFF_MS,
      connect: async (machine) => sessionOn(await connectTo(machine), machine.name, execute),
    }),
  writers: () => [() => connectTo(server(1))],
  connect: connectTo,
  connectPrimary: () => connectTo(server(1)),
};

const client = { clock: monotonicClock, clientIndex: 0, timeoutMs: 2_000, settings: {} };
const setOf = (machine: Machine): Client => redisSet(access).open([machine], client);
const registerOf = (machine: Machine): Client => redisRegister(access).open([machine], client);

let element = 0;
const add = (client: Client): Promise<Outcome> => {
  element += 1;
  return client.invoke({ f: 'add', value: element });
};

async function addTo(machine: Machine): Promise<Outcome> {
  await using client = setOf(machine);
  return await add(client);
}

/** Checks that the last element was rejected and is not stored. */
async function expectRefused(outcome: Outcome, code: string, owner = server(1)): Promise<void> {
  expect(outcome).toMatchObject({ type: 'fail', error: { code } });
  const elements = await send(owner, 'LRANGE', 'elements', '0', '-1');
  expect(elements).not.toContain(`${element}`);
}

test('bulk data is read from each server itself, and is saved only if the server would save it', async () => {
  const [primary, replica] = [server(1), server(2)];
  const bulk = await filled(redisBulk(access), [primary, replica]);
  expect(await bulk.compare(replica)).toEqual(INTACT);
  await configured(replica, { 'replica-read-only': ['no', 'yes'] }, async () => {
    await send(replica, 'DEL', 'preloaded:0');
    await send(replica, 'SETRANGE', 'preloaded:1', '9', '!');
  });
  expect([await bulk.compare(primary), await bulk.compare(replica)]).toEqual([INTACT, DAMAGED]);

  const unsavedWith = (save: string) =>
    configured(primary, { appendonly: ['no', 'yes'], save: [save, ''] }, async () => {
      await bulk.age?.(primary);
      return Number((await infoOf(primary))['rdb_changes_since_last_save']);
    });
  expect(await unsavedWith('')).toBeGreaterThan(0);
  expect(await unsavedWith('3600 1')).toBe(0);
  await bulk.age?.(primary);
  expect((await infoOf(primary))['aof_rewrite_in_progress']).toBe('0');

  await send(primary, 'RPUSH', 'elements', ...Array.from({ length: PAGE_ELEMENTS + 1 }, () => '0'));
  expect(await redisSet(access).readAll?.(replica)).toHaveLength(PAGE_ELEMENTS + 1);
  await send(primary, 'HSET', 'order', 'state', 'open');
  await send(primary, 'SET', 'session', '1', 'EX', '60');
  await expectInventory(
    () => bulk.inventory?.(replica),
    { name: 'db0', count: 1 },
    () => send(primary, 'HSET', 'order', 'state', 'paid'),
  );
  await send(primary, 'FLUSHDB');
});

test('a read of a set returns its ranges', async () => {
  await using reader = setOf(server(1));
  await expectRangesRead(reader);
  await send(server(1), 'FLUSHDB');
});

test('READONLY: a replica rejects writes by command and by script', async () => {
  await expectRefused(await addTo(server(2)), 'READONLY');
  await using registers = registerOf(server(2));
  const swapped = await registers.invoke({ f: 'cas', value: [1, null, 5] });
  expect(swapped).toMatchObject({ type: 'fail', error: { code: 'READONLY' } });
});

test('NOREPLICAS: a primary with too few replicas rejects writes by command and by script', async () => {
  await configured(server(1), { 'min-replicas-to-write': ['5', '0'] }, async () => {
    await expectRefused(await addTo(server(1)), 'NOREPLICAS');
    await using registers = registerOf(server(1));
    const swapped = await registers.invoke({ f: 'cas', value: [1, null, 5] });
    expect(swapped).toMatchObject({ type: 'fail', error: { code: 'NOREPLICAS' } });
  });
  expect(await send(server(1), 'GET', 'register:1')).toBeNull();
});

test('MASTERDOWN: a replica that must not serve stale data rejects reads without its primary', async () => {
  const stale = { 'replica-serve-stale-data': ['no', 'yes'] } as const;
  await send(server(2), 'REPLICAOF', '127.0.0.1', '1');
  const read = await configured(server(2), stale, async () => {
    await using client = setOf(server(2));
    return await client.invoke({ f: 'read', value: null });
  });
  await send(server(2), 'REPLICAOF', server(1).address, `${REDIS_PORT}`);
  expect(read).toMatchObject({ type: 'fail', error: { code: 'MASTERDOWN' } });
});

test('MISCONF: a primary whose saves fail rejects writes', async () => {
  const service = serviceOf(server(1), REDIS);
  await using cleanUp = new AsyncDisposableStack();
  await service.exec(['chmod', '0500', '/var/lib/redis']);
  cleanUp.defer(async () => {
    await service.exec(['chmod', '0750', '/var/lib/redis']);
  });
  await configured(server(1), { save: ['3600 1', ''] }, async () => {
    await eventually(
      'the save has failed',
      async () => {
        // BGSAVE is rejected while the server saves for a replica that has just reconnected.
        await send(server(1), 'BGSAVE').catch(() => 'the save failed or is in progress');
        const status = (await infoOf(server(1)))['rdb_last_bgsave_status'];
        return status === 'err' ? { done: true as const } : { state: `last save ${status}` };
      },
      waiting,
    );
    await expectRefused(await addTo(server(1)), 'MISCONF');
  });
});

test('OOM: a primary at its memory limit rejects writes', async () => {
  await configured(server(1), { maxmemory: ['1', '0'] }, async () => {
    await expectRefused(await addTo(server(1)), 'OOM');
  });
});

test('BUSY: a long-running script blocks all other commands', async () => {
  await using client = setOf(server(1));
  await add(client);
  const scripting = await connectServer(server(1).address, REDIS_PORT, WITHIN_MS);
  await configured(server(1), { 'busy-reply-threshold': ['1', '5000'] }, async () => {
    const running = scripting.call('EVAL', 'while true do end', 0).catch(() => 'it was killed');
    const refused = await untilNotOk(client);
    await send(server(1), 'SCRIPT', 'KILL');
    await running;
    await expectRefused(refused, 'BUSY');
  });
  scripting.destroy();
});

test('LOADING: a server that is loading its data rejects writes', async () => {
  await using client = setOf(server(1));
  await add(client);
  await send(server(1), 'DEBUG', 'POPULATE', '20', 'load', '5000');
  const slow = {
    rdbcompression: ['no', 'yes'],
    'key-load-delay': ['100000', '0'],
    'loading-process-events-interval-bytes': ['1024', '2097152'],
  } as const;
  const loading = await connectServer(server(1).address, REDIS_PORT, WITHIN_MS);
  await configured(server(1), slow, async () => {
    const reloaded = loading.call('DEBUG', 'RELOAD');
    const refused = await untilNotOk(client);
    await reloaded;
    await expectRefused(refused, 'LOADING');
  });
  loading.destroy();
});

/** Adds elements until one is rejected, which shows that the error condition has begun. */
const untilNotOk = (client: Client): Promise<Outcome> =>
  eventually(
    'an element is refused',
    async () => {
      const outcome = await add(client);
      return outcome.type === 'ok' ? { state: 'acknowledged' } : { done: outcome };
    },
    { ...waiting, everyMs: 1 },
  );

test('a server that refuses to exit while it writes its first AOF stops afterwards', async () => {
  const service = serviceOf(server(2), REDIS);
  const output = async () => (await service.lastLines()).filter((line) => /can't exit/.test(line));
  await send(server(2), 'REPLICAOF', 'NO', 'ONE');
  await send(server(2), 'MSET', 'one', '1', 'two', '2', 'three', '3');
  await send(server(2), 'CONFIG', 'SET', 'appendonly', 'no');
  await send(server(2), 'CONFIG', 'SET', 'rdb-key-save-delay', '1000000');
  await send(server(2), 'CONFIG', 'SET', 'appendonly', 'yes');
  await eventually(
    'it writes the file',
    async () => {
      const writes = (await infoOf(server(2)))['aof_rewrite_in_progress'];
      return writes === '1' ? { done: true as const } : { state: `in progress: ${writes}` };
    },
    waiting,
  );
  await service.stop({ withinMs: 60_000 });
  expect(await output()).not.toEqual([]);
  expect(await service.state()).toMatchObject({ running: false, exitCode: 0 });
  await service.start();
});

test('CLUSTERDOWN: a cluster server without slots rejects writes', async () => {
  const outcome = await addTo(server(3));
  expect(outcome).toMatchObject({ type: 'fail', error: { code: 'CLUSTERDOWN' } });
});

test('NOT_SENT: a command that the driver could not write was never sent', async () => {
  const connection: Connection = await connectServer(server(1).address, REDIS_PORT, WITHIN_MS);
  connection.destroy();
  const thrown = await connection.call('RPUSH', 'elements', -1).catch((error: unknown) => error);
  expect(classify(thrown)).toMatchObject({ type: 'fail', error: { code: 'NOT_SENT' } });
});

const directly = ({ address }: Machine): Promise<Connection> =>
  connectServer(address, REDIS_PORT, WITHIN_MS);

async function isBusy(connection: Connection): Promise<PollResult<true>> {
  const answer = await within(monotonicClock, 200, connection.call('PING'));
  return answer === 'late' ? { done: true } : { state: 'it answers' };
}

test('a connection that is lost before the reply leaves the outcome unknown', async () => {
  await using client = setOf(server(1));
  await add(client);
  const [busy, other] = await Promise.all([directly(server(1)), directly(server(1))]);
  // The server is killed long before the sleep ends. A frozen server could still reply between its
  // thaw and its exit.
  const asleep = busy.call('DEBUG', 'SLEEP', '10').catch(() => 'killed');
  await eventually('the server stops responding', () => isBusy(other), waiting);
  const unanswered = add(client);
  await serviceOf(server(1), REDIS).kill();
  expect(await asleep).toBe('killed');
  busy.destroy();
  other.destroy();
  expect(await unanswered).toMatchObject({ type: 'info' });
});
