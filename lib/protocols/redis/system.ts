import { mostTelling } from '../../core/errors/client-errors.ts';
import { messageOf, UsageError } from '../../core/errors/errors.ts';
import type { Host } from '../../model/cluster/machine.ts';
import type { DataModel, Observation, Watcher } from '../../model/scenario/system.ts';
import { anyValueOf } from '../../model/scenario/system.ts';
import { onlyOn } from '../bulk.ts';
import { connectorOf, type Driver } from '../connector.ts';
import { openFailoverClient } from '../failover-client.ts';
import { type LagTracker, lagTracker } from '../lag.ts';
import { CONNECT_WITHIN_MS, type Members, type ProtocolSystem, serversFor } from '../members.ts';
import { allUp, pollOver } from '../polling.ts';
import { firstOf, type Server, serverAt, serverOn } from '../servers.ts';
import { redisBulk } from './bulk.ts';
import { type Connection, orDestroy } from './connection.ts';
import { redisRegister, redisSet } from './data-models.ts';
import { hiddenInfoNote, redisDriver } from './driver.ts';
import { isForbidden, unlessForbidden } from './errors.ts';
import { redisKeySettings } from './key-settings.ts';
import type { RedisOptions } from './options.ts';
import { NO_SERVER, redisRedundancy } from './redundancy.ts';
import { fetchSentinelStatus, isUp, listOf, sentinelFacts } from './sentinel-status.ts';
import {
  fetchInfo,
  fetchProduct,
  fetchServerStatus,
  observationOf,
  SERVER_STATES,
} from './server-status.ts';
import { assertNoReplica, BACK_OFF_MS, type RedisAccess, SILENT_MS, sessionOn } from './session.ts';

/** Redis and Valkey with one primary. Clients find it through Sentinel, a proxy, or by trying each server. */
export function redisSystem(
  members: Members,
  options: Omit<RedisOptions, 'protocol' | 'nodes'>,
): ProtocolSystem {
  const { name, nodes, monitors: sentinels } = members;
  const driver = redisDriver(members, options);
  const { connect } = driver;
  const { use, logIn } = connectorOf(members, driver);
  const user = members.credential(options.user ?? 'default');
  const groupOf = async (sentinel: Connection): Promise<string> =>
    options.master ?? listOf(await sentinel.call('SENTINEL', 'MASTERS'))[0]?.['name'] ?? '';
  const access = redisAccess(members, connect, groupOf);
  const keeps = (machine: string): boolean => nodes.some((node) => node.machine === machine);
  const explained = (model: DataModel): DataModel => ({
    ...model,
    keeps,
    ...(model.readAll && {
      readAll: (machine) =>
        (model.readAll?.(machine) ?? Promise.resolve([])).catch((error: unknown) => {
          throw isForbidden(error)
            ? new Error(`${messageOf(error)}; run ACL SETUSER ${user} +info +lrange ~elements`)
            : error;
        }),
    }),
  });
  const tracker = lagTracker();
  let isInfoHidden = false;
  return {
    logIn,
    inspect: async (machines) => {
      const info = await use(firstOf(nodes), firstOf(machines), (connection) =>
        connection.call('INFO', 'cluster'),
      ).catch(unlessForbidden);
      isInfoHidden = info === undefined;
      if (!String(info).includes('cluster_enabled:1')) return;
      throw new UsageError(`${name}: expected a primary with replicas, found Redis Cluster`, {
        hint: 'Set `protocol: redis-cluster`.',
      });
    },
    keySettings: redisKeySettings(members, use, groupOf),
    product: (machine) => use(serverOn([...nodes, ...sentinels], machine), machine, fetchProduct),
    notes: () => (isInfoHidden ? [hiddenInfoNote(name, user)] : []),
    watch: (machine) => {
      const [server, sentinel] = [nodes, sentinels].map((all) =>
        all.find((one) => one.machine === machine.name),
      );
      const poll = (own: Server, ask: (connection: Connection) => Promise<Observation>) =>
        pollOver((withinMs) => connect(own, machine, withinMs), ask);
      return bothOf(
        server && poll(server, (connection) => observeServer(connection, server, nodes, tracker)),
        sentinel &&
          poll(sentinel, async (connection) =>
            observeSentinel(connection, await groupOf(connection), members),
          ),
      );
    },
    states: {
      ...SERVER_STATES,
      server: [NO_SERVER],
      ...anyValueOf('sentinel', 'epoch', 'masterFlags', 'seesSentinels', 'seesReplicas'),
    },
    redundancy: (observations) =>
      isInfoHidden ? allUp(observations) : redisRedundancy(observations),
    bulk: { ...redisBulk(access, { user }), shardOf: onlyOn(keeps) },
    dataModels: { set: explained(redisSet(access)), register: explained(redisRegister(access)) },
  };
}

function redisAccess(
  members: Members,
  connect: Driver<Connection>['connect'],
  groupOf: (sentinel: Connection) => Promise<string>,
): RedisAccess {
  const { nodes, monitors: sentinels, entries } = members;
  const primaryBy = async (sentinel: Server, inRun: Host): Promise<Server> => {
    const connection = await connect(sentinel, inRun, SILENT_MS);
    const reply = await orDestroy(connection, SILENT_MS, async () =>
      connection.call('SENTINEL', 'GET-MASTER-ADDR-BY-NAME', await groupOf(connection)),
    );
    connection.destroy();
    return nodeAt(nodes, String(Array.isArray(reply) ? reply[0] : reply));
  };
  const servers = [entries, sentinels].find(({ length }) => length > 0) ?? nodes;
  const connectBy = async (
    asked: Server,
    inRun: Host,
    withinMs: number,
  ): Promise<{ connection: Connection; server: Server }> => {
    const server = servers === sentinels ? await primaryBy(asked, inRun) : asked;
    const connection = await connect(server, inRun, servers === sentinels ? SILENT_MS : withinMs);
    await orDestroy(connection, withinMs, () => assertNoReplica(connection, server.id));
    return { connection, server };
  };
  return {
    writers: (machines) =>
      serversFor(members, servers, 0).map(
        (asked) => async () =>
          (await connectBy(asked, firstOf(machines), CONNECT_WITHIN_MS)).connection,
      ),
    open: (machines, { clock, clientIndex, timeoutMs }, execute) =>
      openFailoverClient({
        clock,
        timeoutMs,
        backOffMs: BACK_OFF_MS,
        machines: () => serversFor(members, servers, clientIndex),
        connect: async (asked, withinMs) => {
          const { connection, server } = await connectBy(asked, firstOf(machines), withinMs);
          return sessionOn(connection, server.machine, execute);
        },
      }),
    connect: (machine, withinMs) => connect(serverOn(nodes, machine), machine, withinMs),
    connectPrimary: async (machine, { host, id }, withinMs) => {
      const open = (node: Server): Promise<Connection> => connect(node, machine, withinMs);
      const node = serverAt(nodes, host) ?? (await primaryWith(id, nodes, open));
      return open(node ?? nodeAt(nodes, host));
    },
  };
}

/** The primary that has a replication ID, for a replica that follows its second address or a virtual IP. */
async function primaryWith(
  id: string | undefined,
  nodes: readonly Server[],
  open: (node: Server) => Promise<Connection>,
): Promise<Server | undefined> {
  const answers = await Promise.allSettled(
    nodes.map(async (node) => {
      const connection = await open(node);
      const info = await orDestroy(connection, CONNECT_WITHIN_MS, () => fetchInfo(connection));
      connection.destroy();
      return info['role'] === 'master' && info['master_replid'] === id;
    }),
  );
  return nodes[answers.findIndex((one) => one.status === 'fulfilled' && one.value)];
}

/** The node with a name or address that a server announces. Any other is refused. */
export function nodeAt(nodes: readonly Server[], host: string): Server {
  const node = serverAt(nodes, host);
  if (node !== undefined) return node;
  throw new Error(`expected the name or address of a node as the primary, found ${host}`);
}

/** One `Host` for each name and address of the nodes, because the status parsers take that form. */
const hostsOf = (nodes: readonly Server[]): readonly Host[] =>
  nodes.flatMap(({ machine: name, aliases }) =>
    aliases
      .filter((alias) => serverAt(nodes, alias) !== undefined)
      .map((address) => ({ name, address })),
  );

/** The role of a server among the nodes, by its replication. */
export async function observeServer(
  connection: Connection,
  { machine, address }: Server,
  nodes: readonly Server[],
  tracker: LagTracker,
): Promise<Observation> {
  try {
    const observed = observationOf(
      await fetchServerStatus(connection),
      { name: machine, address },
      hostsOf(nodes),
      tracker,
    );
    return { ...observed, members: [...new Set(observed.members)] };
  } catch (error) {
    if (!isForbidden(error)) throw error;
    return { reachable: true, role: 'unknown', members: [], state: {} };
  }
}

async function observeSentinel(
  connection: Connection,
  group: string,
  { nodes, monitors: sentinels, changes }: Members,
): Promise<Observation> {
  const status = await fetchSentinelStatus(connection, group);
  const primary = serverAt(nodes, status.master['ip'] ?? '');
  // A sentinel may know one server twice: by its name and by its address, or at an old port.
  const once = (all: typeof status.replicas, among: readonly Server[]) => {
    const known = all
      .filter(isUp)
      .map((one) => [serverAt(among, one['ip'] ?? '') ?? one['ip'], one] as const);
    return [...new Map(known.filter(([server]) => server !== primary)).values()];
  };
  const distinct = {
    ...status,
    replicas: once(status.replicas, nodes),
    sentinels: once(status.sentinels, sentinels),
  };
  return {
    reachable: true,
    role: 'none',
    members: [],
    // A sentinel never forgets another one, until SENTINEL RESET.
    retiredVoters: status.sentinels.flatMap(
      ({ ip = '' }) => serverAt(changes?.retired('monitors') ?? [], ip)?.id ?? [],
    ),
    state: sentinelFacts(distinct, hostsOf(nodes)),
  };
}

/** The observation of a machine with a server, a sentinel, or both. */
const bothOf = (server: Watcher | undefined, sentinel: Watcher | undefined): Watcher => ({
  observe: async () => {
    const [own, opinion] = await Promise.all([server?.observe(), sentinel?.observe()]);
    const facts = opinion?.reachable === false ? sentinelFacts(undefined, []) : opinion?.state;
    const { retiredVoters = [] } = opinion ?? {};
    const error = mostTelling([own?.error ?? [], opinion?.error ?? []].flat());
    const unreadable = own?.unreadable ?? opinion?.unreadable;
    const shared = {
      retiredVoters,
      ...(unreadable && { unreadable }),
      ...(error !== undefined && { error }),
    };
    if (own !== undefined) return { ...own, ...shared, state: { ...own.state, ...facts } };
    return {
      reachable: opinion?.reachable === true,
      role: 'none',
      members: [],
      ...shared,
      state: { server: NO_SERVER, ...facts },
    };
  },
  [Symbol.asyncDispose]: async () => {
    await Promise.all([server, sentinel].map((one) => one?.[Symbol.asyncDispose]()));
  },
});
