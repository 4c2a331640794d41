import { monotonicClock } from '../../../core/async/clock.ts';
import { FALLEN_BACK, SEMI_SYNC } from '../../../judge/measures/durability/async-fallback.ts';
import type { Host, Machine } from '../../../model/cluster/machine.ts';
import {
  anyValueOf,
  type Observation,
  type Redundancy,
  type States,
  type Watcher,
} from '../../../model/scenario/system.ts';
import { keepAliveAgent, requestHttp } from '../../../protocols/http/request.ts';
import { lagTracker, perCluster } from '../../../protocols/lag.ts';
import { admin, type SqlConnection } from '../../../protocols/mysql/connection.ts';
import { rethrowOfStatus } from '../../../protocols/mysql/errors.ts';
import { fetchReplication, replicaHealth } from '../../../protocols/mysql/replication.ts';
import { watchSql } from '../clients/sql.ts';
import { BINLOG_SERVER, isServer, MANAGER, STATUS_PORT } from './names.ts';
import type { Deployment } from './options.ts';

const STATUS_QUERY = `SELECT @@read_only, @@rpl_semi_sync_master_enabled, variable_value
  FROM information_schema.global_status WHERE variable_name = 'RPL_SEMI_SYNC_MASTER_STATUS'`;

/** The servers that were writable when they last responded. One that restarts as writable is not promoted by that. */
const writable = new WeakSet<Machine>();

/** The clock time at which each server last became writable. */
const promotedAt = new WeakMap<Machine, number>();

/** The server that was seen to become writable last. Undefined if none ever was. */
export const lastPromoted = (servers: readonly Machine[]): Machine | undefined =>
  servers
    .filter((server) => promotedAt.has(server))
    .toSorted((one, other) => (promotedAt.get(other) ?? 0) - (promotedAt.get(one) ?? 0))[0];

/** A server is primary while it is writable, and a replica while it is read-only and has a source. */
export function watchMariadb(machine: Machine, all: readonly Machine[]): Watcher {
  if (!isServer(machine.name)) return watchHelper(machine);
  const observe = async (sql: SqlConnection): Promise<Observation> => {
    const seen = await observeServer(sql, machine.name, all);
    if (seen.role !== 'primary') writable.delete(machine);
    else if (!writable.has(machine)) {
      writable.add(machine);
      promotedAt.set(machine, monotonicClock.now());
    }
    return seen;
  };
  return watchSql(machine, observe, admin);
}

export const MARIADB_STATES: States = {
  link: ['up', 'connecting', 'stopped'],
  [SEMI_SYNC]: ['on', FALLEN_BACK],
  status: ['works', 'waits', 'ended'],
  ...anyValueOf('source', 'problem'),
};

const trackerOf = perCluster(lagTracker);

async function observeServer(
  sql: SqlConnection,
  name: string,
  all: readonly Host[],
): Promise<Observation> {
  const [[readOnly, isEnabled, status] = []] = await sql
    .query(STATUS_QUERY)
    .catch(rethrowOfStatus(STATUS_QUERY));
  const replication = await fetchReplication(sql);
  const { problem, ...progress } = replication
    ? replicaHealth(trackerOf(all), name, replication)
    : {};
  const [replica] = replication?.sources ?? [];
  const { host, link } = replica ?? {};
  const source = all.find(({ name, address }) => host === address || host === name)?.name ?? host;
  const isWritable = Number(readOnly) === 0;
  return {
    reachable: true,
    role: isWritable ? 'primary' : replica === undefined ? 'none' : 'replica',
    members: link === 'up' ? [name, String(source)] : [name],
    ...progress,
    state: {
      ...(problem !== undefined && { problem }),
      ...(link !== undefined && { source: String(source), link }),
      ...(isWritable &&
        Number(isEnabled) === 1 && { [SEMI_SYNC]: status === 'ON' ? 'on' : FALLEN_BACK }),
    },
  };
}

/** The file with each helper's status, and what it contains while the helper works. */
const helpers: Readonly<Record<string, { readonly path: string; readonly works: string }>> = {
  [MANAGER]: { path: '/app.master_status.health', works: 'PING_OK' },
  [BINLOG_SERVER]: { path: '/state', works: 'COPYING' },
};

/** Each request starts a process on the helper's machine. */
const HELPER_POLL_EVERY_MS = 500;

export const helperFile = async ({ address }: Host, path: string): Promise<string> => {
  const agent = keepAliveAgent();
  const asked = requestHttp({ address, port: STATUS_PORT, path }, { agent, withinMs: 500 });
  const { status, body } = await asked.finally(() => agent.destroy());
  return status === 200 ? body : '';
};

function watchHelper(machine: Machine): Watcher {
  const { path = '', works = '' } = helpers[machine.name] ?? {};
  let last: { readonly at: number; readonly seen: Observation } | undefined;
  const ask = async (): Promise<Observation> => {
    const text = await helperFile(machine, path).catch(() => undefined);
    const status = text?.includes(works) ? 'works' : text?.includes('ENDED') ? 'ended' : 'waits';
    return { reachable: text !== undefined, role: 'none', members: [], state: { status } };
  };
  return {
    observe: async () => {
      if (last === undefined || monotonicClock.now() - last.at >= HELPER_POLL_EVERY_MS) {
        last = { seen: await ask(), at: monotonicClock.now() };
      }
      return last.seen;
    },
    [Symbol.asyncDispose]: async () => undefined,
  };
}

/**
 * Redundancy is full if every server replicates as deployed, no primary has fallen back to asynchronous
 * replication, and the manager and the binlog server work.
 */
export const mariadbRedundancy =
  ({ mode, failover }: Pick<Deployment, 'mode' | 'failover'>) =>
  (observations: ReadonlyMap<string, Observation>): Redundancy => {
    const primaries = [...observations].filter(([, { role }]) => role === 'primary');
    const names = primaries.map(([name]) => name);
    const areBothPrimary = mode === 'primary-primary' && failover === 'none';
    const problemOf = ([name, { reachable, role, state }]: [string, Observation]) => {
      if (!reachable) return `${name} does not respond`;
      if (!isServer(name)) {
        if (state['status'] === 'works') return [];
        return `${name} ${state['status'] === 'ended' ? 'has ended' : 'does not reach the primary'}`;
      }
      if (state[SEMI_SYNC] === FALLEN_BACK) {
        return `${name} has fallen back to asynchronous replication`;
      }
      if (role === 'primary' && mode === 'primary-replica') return [];
      if (state['problem']) return `${name} does not replicate: ${state['problem']}`;
      if (state['link'] !== 'up') return `${name} does not replicate`;
      const followsPrimary = role === 'primary' || names.includes(String(state['source']));
      return followsPrimary ? [] : `${name} replicates from ${state['source']}`;
    };
    const problems = [...observations].flatMap(problemOf);
    return {
      full: problems.length === 0 && names.length === (areBothPrimary ? 2 : 1),
      detail: [`primary: ${names.join(' and ') || 'none'}`, ...problems].join('; '),
    };
  };
