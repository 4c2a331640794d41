import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { initIn } from '../../cli/testing/init-project.ts';
import { protocolProject, runIn, startSystem } from '../../cli/testing/protocol-project.ts';
import { monotonicClock } from '../../core/async/clock.ts';
import type { Report } from '../../judge/verdict/report.ts';
import { connectorOf } from '../connector.ts';
import type { Connection } from '../redis/connection.ts';
import { redisDriver } from '../redis/driver.ts';
import { nodeAt, redisSystem } from '../redis/system.ts';
import { firstOf } from '../servers.ts';
import { DAMAGED, filled, INTACT } from '../testing/bulk.ts';
import { relayTo } from '../testing/relay.ts';
import { expectRangesRead } from '../testing/set-ranges.ts';
import { fetchLayout, findShardKeys, ownerOf, type Peer } from './layout.ts';
import { routerOf } from './router.ts';
import { clusterSystem } from './system.ts';

const SLOW = { timeout: 600_000 };
const nodes = [1, 2, 3, 4, 5, 6].map((number) => `redis${number}`);
const TLS = {
  SERVER_OPTIONS: '--port 0 --tls-port 6379 --tls-cluster yes --tls-replication yes',
  CLIENT_OPTIONS: '--tls --insecure',
};

const project = (env = {}) =>
  protocolProject('redis-cluster', { images: ['redis'], env, certificateFor: ['haproxy'] });

const firstValue = ({ measurements }: Report, name: string): number | undefined => {
  const found = measurements.find(({ measure }) => measure.name === name)?.findings[0];
  return found?.status === 'known' ? found.value : undefined;
};

test('init finds the cluster with its proxy, its password and TLS', SLOW, async () => {
  const cwd = await project(TLS);
  const controls = parse(readFileSync(join(cwd, 'blackstart.yaml'), 'utf8'));
  const { topology, text } = await initIn(cwd, '--force');
  expect(topology.systems).toEqual(controls.topology.compose.systems);
  expect(text).not.toContain('TODO');
  expect(text).toContain('{ machines: primaries, of: shards, order: rolling }');
});

test(
  'the outage of one shard is downtime, and a primary that is cut off loses writes',
  SLOW,
  async () => {
    const run = await runIn(await project(TLS), 'cut-off');
    expect(run.status, run.output).toBe(1);
    expect(firstValue(run, 'rto.any')).toBeGreaterThan(2_500);
    expect(firstValue(run, 'lost-writes')).toBeGreaterThan(0);
    for (const name of ['duplicates', 'phantoms', 'divergence'])
      expect(firstValue(run, name)).toBe(0);
  },
);

test(
  'with appendfsync always, a blackout loses nothing, and three primaries are no split brain',
  SLOW,
  async () => {
    const run = await runIn(await project(TLS), 'synced');
    expect(run.status, run.output).toBe(0);
    expect(firstValue(run, 'two-primaries')).toBe(0);
  },
);

test(
  'a write is applied once after a redirection or a lost answer, and a refusal names its option',
  SLOW,
  async () => {
    const options = { nodes, password: '$REDISCLI_AUTH' };
    const { machines, members } = await startSystem(await project(), {
      protocol: 'redis-cluster',
      ...options,
    });
    const inRun = firstOf(machines);
    const relay = await relayTo(members, inRun);
    const { set, register } = clusterSystem(relay.members, options).dataModels;
    await set?.prepare(machines, {});
    await using client = set?.open(machines, {
      clock: monotonicClock,
      clientIndex: 0,
      timeoutMs: 10_000,
      settings: {},
    });
    const add = async (...elements: readonly number[]) => {
      const outcomes = elements.map(async (value) => client?.invoke({ f: 'add', value }));
      return (await Promise.all(outcomes)).map((outcome) => outcome?.type);
    };

    const { use } = connectorOf(members, redisDriver(members, options));
    const at = ({ host }: Peer, ...command: Parameters<Connection['call']>) =>
      use(nodeAt(members.nodes, host), inRun, ({ call }) => call(...command));
    const bulk = await filled(clusterSystem(members, options).bulk, machines);
    expect(await bulk.compare(...machines)).toEqual(INTACT);
    const shards = [...Map.groupBy(machines, ({ name }) => bulk.shardOf?.(name)).values()];
    expect(shards.map(({ length }) => length)).toEqual([2, 2, 2]);
    await use(firstOf(members.nodes), inRun, async (connection) => {
      const { call } = routerOf(members, redisDriver(members, options), inRun).following(
        connection,
      );
      await call('DEL', 'blackstart:preloaded:0');
      await call('APPEND', 'blackstart:preloaded:1', '!');
    });
    for (const copy of [0, 1])
      expect(await bulk.compare(...shards.flatMap((shard) => shard[copy] ?? []))).toEqual(DAMAGED);

    const layout = await use(firstOf(members.nodes), inRun, fetchLayout);
    const keys = await use(firstOf(members.nodes), inRun, findShardKeys);
    const [from, to] = keys.map(({ slot }) => ownerOf(layout, slot));
    if (from === undefined || to === undefined) throw new RangeError('expected two shards');
    const { slot } = firstOf(keys);
    await at(to, 'CLUSTER', 'SETSLOT', slot, 'IMPORTING', from.id);
    await at(from, 'CLUSTER', 'SETSLOT', slot, 'MIGRATING', to.id);
    expect(await add(1, 2, 3)).toEqual(['ok', 'ok', 'ok']);
    for (const peer of [to, from]) await at(peer, 'CLUSTER', 'SETSLOT', slot, 'NODE', to.id);
    expect(await add(4, 5, 6)).toEqual(['ok', 'ok', 'ok']);
    expect(await at(from, 'INFO', 'errorstats')).toMatch(/_ASK:.*_MOVED:/s);

    relay.swallowAnswerTo(/RPUSH/i);
    expect(await add(7)).toEqual(['info']);
    expect(relay.matches()).toBe(1);
    for (const machine of machines)
      await expect
        .poll(async () => (await set?.readAll?.(machine))?.toSorted(), { timeout: 30_000 })
        .toEqual([1, 2, 3, 4, 5, 6, 7]);
    await expectRangesRead(client);

    const naming = (option: string) => ({ code: 'USAGE', hint: expect.stringContaining(option) });
    await expect(register?.prepare(machines, { keys: 2 })).rejects.toMatchObject(naming('keys: 3'));
    const single = redisSystem(members, options);
    await expect(single.inspect?.(machines)).rejects.toMatchObject(
      naming('protocol: redis-cluster'),
    );
    const limited = clusterSystem(members, { ...options, user: 'app' });
    await limited.inspect?.(machines);
    expect(limited.notes?.()).toEqual([expect.stringContaining('ACL SETUSER app +info')]);
    await expect(
      limited.dataModels['register']?.prepare(machines, { keys: 5 }),
    ).rejects.toMatchObject(naming('`user`'));
  },
);
