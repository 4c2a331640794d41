import { codeOf } from '../../core/errors/errors.ts';
import type { SqlConnection } from './connection.ts';
import { fetchGroupStatus, type GroupStatus } from './group-status.ts';

/** Makes reads wait until a Galera node has applied everything that the cluster has committed. */
export const CAUGHT_UP = 'SET SESSION wsrep_sync_wait = 15';

/** A Galera node's view. Reading it needs no privilege. */
export interface GaleraStatus {
  readonly kind: 'galera';
  readonly serves: boolean;
  readonly state: string;
  readonly size: number;
  /** Equal for the nodes of one component. */
  readonly view: string;
}

/** A server of asynchronous or semi-synchronous replication. */
export interface ReplicationStatus {
  readonly kind: 'replication';
  readonly readOnly: boolean;
  /** Its link to a source. `forbidden` if the user may not see it. */
  readonly link: 'none' | 'up' | 'down' | 'forbidden';
  /** Set if it has a source. `failed` if an error has ended the replication, which then does not resume by itself. */
  readonly source?: 'set' | 'failed';
  /** Why the link is not up: `its SQL thread has stopped with error 1050`. */
  readonly problem?: string;
  readonly lagSeconds: number;
}

export type SqlStatus = GaleraStatus | GroupStatus | ReplicationStatus;

const WSREP = [
  'provider_name',
  'ready',
  'cluster_status',
  'cluster_size',
  'local_state_comment',
  'cluster_conf_id',
  'cluster_state_uuid',
  'last_committed',
  'flow_control_paused_ns',
  'incoming_addresses',
];

const WSREP_QUERY = `SHOW GLOBAL STATUS WHERE Variable_name IN (${WSREP.map((name) => `'wsrep_${name}'`).join(', ')})`;

/** The status of a server of any kind. If the kind is known, `fetchWsrep` and `fetchSource` need fewer queries. */
export async function fetchSqlStatus(sql: SqlConnection): Promise<SqlStatus> {
  const variables = await fetchWsrep(sql);
  const wsrep = (name: string): string => variables[`wsrep_${name}`] ?? '';
  if (!/galera/i.test(wsrep('provider_name'))) return fetchWithoutGalera(sql);
  return {
    kind: 'galera',
    state: wsrep('local_state_comment'),
    size: Number(wsrep('cluster_size')),
    serves: isServing(variables),
    view: `${wsrep('cluster_state_uuid')} ${wsrep('cluster_conf_id')}`,
  };
}

/** Galera's status variables, by their full names. */
export type Wsrep = Readonly<Record<string, string>>;

export async function fetchWsrep(sql: SqlConnection): Promise<Wsrep> {
  const rows = await sql.query(WSREP_QUERY);
  return Object.fromEntries(rows.map(([name, value]) => [String(name), String(value ?? '')]));
}

/** Whether a Galera node is synced in the primary component. */
export const isServing = (status: Wsrep): boolean =>
  status['wsrep_ready'] === 'ON' &&
  status['wsrep_cluster_status'] === 'Primary' &&
  status['wsrep_local_state_comment'] === 'Synced';

/** `SHOW REPLICA STATUS` leaves out the channels of a group. A server may also have a group's settings and not use them. */
async function fetchWithoutGalera(sql: SqlConnection): Promise<SqlStatus> {
  const [[name] = []] = await sql
    .query('SELECT @@group_replication_group_name')
    .catch((error: unknown) =>
      codeOf(error) === 'ER_UNKNOWN_SYSTEM_VARIABLE' ? [] : Promise.reject(error),
    );
  if (!name) return fetchReplication(sql);
  const member = await fetchGroupStatus(sql);
  if (member.serves || member.state === 'RECOVERING') return member;
  const status = await fetchReplication(sql);
  if (status.link === 'forbidden') return member;
  return status.link === 'none'
    ? { ...status, problem: `Group Replication is ${member.state}` }
    : status;
}

const REPLICAS = "SELECT id FROM information_schema.processlist WHERE command LIKE 'Binlog Dump%'";

async function fetchReplication(sql: SqlConnection): Promise<ReplicationStatus> {
  const [[readOnly] = []] = await sql.query('SELECT @@read_only');
  const known = {
    kind: 'replication',
    readOnly: !/^(0|OFF)$/.test(String(readOnly)),
    lagSeconds: 0,
  } as const;
  try {
    const source = await fetchSource(sql);
    if (source === undefined) return { ...known, link: 'none' };
    const { threads, link, lagSeconds } = source;
    // A primary may keep the settings of a source, from its promotion or for the way back.
    if (
      !known.readOnly &&
      threads.every(({ running }) => running === 'No') &&
      (await sql.query(REPLICAS)).length > 0
    )
      return { ...known, link: 'none', source: 'set' };
    const problem = threads.flatMap(threadProblem).join(' and ');
    return {
      ...known,
      ...(problem !== '' && { problem }),
      lagSeconds,
      link: link === 'up' ? 'up' : 'down',
      source: threads.some(({ running, errno }) => running === 'No' && errno > 0)
        ? 'failed'
        : 'set',
    };
  } catch (error) {
    if (codeOf(error) !== 'ER_SPECIFIC_ACCESS_DENIED_ERROR') throw error;
    return { ...known, link: 'forbidden' };
  }
}

/** A replica's link to its source. */
interface Source {
  readonly host: string;
  /** A thread that has stopped does not start again by itself. */
  readonly link: 'up' | 'connecting' | 'stopped';
  readonly threads: readonly ReplicaThread[];
  readonly lagSeconds: number;
}

interface ReplicaThread {
  readonly name: string;
  readonly running: unknown;
  readonly errno: number;
}

/** Undefined if the server has no source. */
export async function fetchSource(sql: SqlConnection): Promise<Source | undefined> {
  // MySQL 5.7 knows only the second statement, and MySQL 8.4 only the first.
  const [row] = await sql.records('SHOW REPLICA STATUS').catch((error: unknown) => {
    if (codeOf(error) !== 'ER_PARSE_ERROR') throw error;
    return sql.records('SHOW SLAVE STATUS');
  });
  if (row === undefined) return undefined;
  const threads = ['IO', 'SQL'].map((name) => ({
    name,
    running: row[`Replica_${name}_Running`] ?? row[`Slave_${name}_Running`],
    errno: Number(row[`Last_${name}_Errno`]),
  }));
  const hasStopped = threads.some(({ running }) => running === 'No');
  const isUp = threads.every(({ running }) => running === 'Yes');
  return {
    host: String(row['Source_Host'] ?? row['Master_Host']),
    link: hasStopped ? 'stopped' : isUp ? 'up' : 'connecting',
    threads,
    lagSeconds: Number(row['Seconds_Behind_Source'] ?? row['Seconds_Behind_Master']),
  };
}

/** The text of the error is left out, because it may quote a statement with a password. */
function threadProblem({ name, running, errno }: ReplicaThread): readonly string[] {
  if (running === 'Yes') return [];
  const state = running === 'No' ? 'has stopped' : 'is not connected';
  return [`its ${name} thread ${state}${errno > 0 ? ` with error ${errno}` : ''}`];
}

/** Whether clients may write to a server. A replica may accept writes, but no other server would get them. */
export function isWriter(status: SqlStatus): boolean {
  if (status.kind === 'galera') return status.serves;
  if (status.kind === 'group') return status.isPrimary;
  return !status.readOnly && (status.link === 'none' || status.link === 'forbidden');
}
