import { messageOf, UsageError } from '../../core/errors/errors.ts';
import type { Machine } from '../../model/cluster/machine.ts';
import type { Client, WorkloadClientOptions } from '../../model/scenario/system.ts';
import { connectorOf } from '../connector.ts';
import { onceCaughtUp } from '../final-read.ts';
import { lagTracker } from '../lag.ts';
import { CONNECT_WITHIN_MS, type Members, type ProtocolSystem } from '../members.ts';
import { workloadRefused } from '../operations.ts';
import { awaitCaughtUp } from '../redis/caught-up.ts';
import type { Connection } from '../redis/connection.ts';
import { readElements, registersAt, setAt } from '../redis/data-models.ts';
import { hiddenInfoNote, redisDriver } from '../redis/driver.ts';
import { isForbidden, unlessForbidden } from '../redis/errors.ts';
import { OF_CLUSTER, serverSettings } from '../redis/key-settings.ts';
import type { RedisOptions } from '../redis/options.ts';
import { fetchProduct } from '../redis/server-status.ts';
import { nodeAt } from '../redis/system.ts';
import { firstOf, rotated, serverOn } from '../servers.ts';
import type { Execute } from '../session.ts';
import { clusterBulk } from './bulk.ts';
import { fetchLayout, findShardKeys, type ShardKey } from './layout.ts';
import { routerOf } from './router.ts';
import { CLUSTER_STATES, clusterRedundancy, observeNode } from './status.ts';

const TRIAL_KEY = 'blackstart:{0}';

/** Redis and Valkey in cluster mode. The workloads have keys in every shard. */
export function clusterSystem(
  members: Members,
  options: Pick<RedisOptions, 'user' | 'password'>,
): ProtocolSystem {
  const { name, nodes, entries } = members;
  const user = members.credential(options.user ?? 'default');
  const driver = redisDriver(members, options);
  const { use, logIn, watch } = connectorOf(members, {
    ...driver,
    // Clients need the layout, which some proxies hide.
    ping: (connection, server) =>
      entries.includes(server) ? fetchLayout(connection) : driver.ping(connection, server),
  });
  const askFirst = <T>(machines: readonly Machine[], ask: (open: Connection) => Promise<T>) =>
    use(firstOf(nodes), firstOf(machines), ask).catch((error: unknown) => {
      if (/cluster support disabled/.test(messageOf(error)))
        throw workloadRefused(members, error, 'Set `protocol: redis`.');
      const hint = `Set \`user\` to one with the rights in docs/reference/protocols/redis-cluster.md, or grant them to ${user}.`;
      throw isForbidden(error) ? workloadRefused(members, error, hint) : error;
    });
  const tracker = lagTracker();
  let isInfoHidden = false;
  // The keys are chosen once. They stay the same if slots move, because they hold the workload's data.
  let keys: readonly ShardKey[] = [];
  const prepare = async (
    machines: readonly Machine[],
    ...write: Parameters<Connection['call']>
  ): Promise<void> => {
    if (keys.length === 0) keys = await askFirst(machines, findShardKeys);
    // Test the rights with a write inside MULTI. Redis checks them when it queues a command, and no EXEC follows.
    await askFirst(machines, async ({ call }) => {
      if ((await call('MULTI').catch(unlessForbidden)) === undefined) return;
      await call(...write).catch((error: unknown) => {
        if (isForbidden(error)) throw error;
      });
    });
  };
  const openShards = (
    machines: readonly Machine[],
    how: WorkloadClientOptions,
    operationsAt: (key: string) => Execute<Connection>,
  ): readonly Client[] => {
    const { open } = routerOf(members, driver, firstOf(machines));
    return keys.map(({ key, slot }) => open(slot, how, operationsAt(key)));
  };
  const sets = new Map<string, Execute<Connection>>();
  const sharedSetAt = (key: string): Execute<Connection> => sets.getOrInsertComputed(key, setAt);
  const catchUp = async (machine: Machine): Promise<void> => {
    const connection = await driver.connect(serverOn(nodes, machine), machine, CONNECT_WITHIN_MS);
    await awaitCaughtUp(machine, connection, {
      connectPrimary: (_, { host }, withinMs) =>
        driver.connect(nodeAt(nodes, host), machine, withinMs),
    }).finally(connection.destroy);
  };
  /** After READONLY, a node returns its own copy of its shard. For the other shards, it redirects to their primaries. */
  const readAt = async (machine: Machine, connection: Connection): Promise<readonly number[]> => {
    await connection.call('READONLY');
    const routed = routerOf(members, driver, machine).following(connection);
    return (await Promise.all(keys.map(({ key }) => readElements(routed, key)))).flat();
  };
  return {
    logIn,
    inspect: (machines) =>
      askFirst(machines, async ({ call }) => {
        await Promise.all([call('CLUSTER', 'NODES'), call('CLUSTER', 'INFO')]);
        isInfoHidden = (await call('INFO', 'cluster').catch(unlessForbidden)) === undefined;
      }),
    keySettings: async (machine) =>
      use(serverOn(nodes, machine), machine, (open) => serverSettings(open, OF_CLUSTER)),
    product: (machine) => use(serverOn(nodes, machine), machine, fetchProduct),
    notes: () => (isInfoHidden ? [hiddenInfoNote(name, user)] : []),
    watch: watch((connection, server) => observeNode(connection, server, nodes, tracker)),
    states: CLUSTER_STATES,
    redundancy: clusterRedundancy,
    // The load does not pass through a proxy, so clients know which node answers.
    traffic: undefined,
    bulk: clusterBulk(members, driver, user),
    dataModels: {
      set: {
        readsRanges: true,
        prepare: (machines) => prepare(machines, 'RPUSH', TRIAL_KEY, 0),
        open: (machines, how) => setClient(openShards(machines, how, sharedSetAt), how.clientIndex),
        readAll: async (machine) => {
          if (isInfoHidden) throw new Error(`${user} may not run INFO`);
          const node = serverOn(nodes, machine);
          return onceCaughtUp(node, async () => {
            await catchUp(machine);
            return { done: await use(node, machine, (connection) => readAt(machine, connection)) };
          });
        },
      },
      register: {
        prepare: async (machines, { keys: registers }) => {
          await prepare(machines, 'EVAL', 'return', 1, TRIAL_KEY);
          if (Number(registers) < keys.length)
            throw new UsageError(
              `${name}: expected a register for each of its ${keys.length} shards, found ${registers}`,
              { hint: `Set \`keys: ${keys.length}\` in the workload.` },
            );
        },
        open: (machines, how) => registerClient(openShards(machines, how, registersAt)),
      },
    },
  };
}

/**
 * Joins a client for each shard into one for `set`. It adds to the shards in turn, so every client
 * notices the outage of any shard. A read needs all of them.
 */
function setClient(shards: readonly Client[], firstTurn: number): Client {
  let turn = firstTurn;
  return joined(shards, async (operation) => {
    if (operation.f !== 'read') {
      turn += 1;
      return firstOf(rotated(shards, turn)).invoke(operation);
    }
    const parts = await Promise.all(shards.map((shard) => shard.invoke(operation)));
    const value = parts.flatMap((part) => part.value ?? []);
    return parts.find(({ type }) => type !== 'ok') ?? { ...firstOf(parts), value };
  });
}

/** The same for `register`. Consecutive registers are in consecutive shards. */
const registerClient = (shards: readonly Client[]): Client =>
  joined(shards, (operation) => {
    const [register] = [operation.value].flat();
    return firstOf(rotated(shards, Number(register))).invoke(operation);
  });

function joined(shards: readonly Client[], invoke: Client['invoke']): Client {
  const connects = shards.flatMap(({ connect }) => connect ?? []);
  let turn = 0;
  return {
    invoke,
    isSerial: true,
    connect: () => firstOf(rotated(connects, turn++))(),
    [Symbol.asyncDispose]: async () => {
      await Promise.all(shards.map((shard) => shard[Symbol.asyncDispose]()));
    },
  };
}
