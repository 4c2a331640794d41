import { codeOf } from '../../core/errors/errors.ts';
import type { Observation, Redundancy } from '../../core/model/system.ts';
import { allUp } from '../polling.ts';
import type { SqlConnection } from './connection.ts';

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

export type SqlStatus = GaleraStatus | ReplicationStatus;

const WSREP = [
  'provider_name',
  'ready',
  'cluster_status',
  'cluster_size',
  'local_state_comment',
  'cluster_conf_id',
  'cluster_state_uuid',
];

export async function fetchSqlStatus(sql: SqlConnection): Promise<SqlStatus> {
  const rows = await sql.query(
    `SHOW GLOBAL STATUS WHERE Variable_name IN (${WSREP.map((name) => `'wsrep_${name}'`).join(', ')})`,
  );
  const wsrep = (name: string) =>
    String(rows.find(([found]) => found === `wsrep_${name}`)?.[1] ?? '');
  if (!/galera/i.test(wsrep('provider_name'))) return fetchReplication(sql);
  const state = wsrep('local_state_comment');
  return {
    kind: 'galera',
    state,
    size: Number(wsrep('cluster_size')),
    serves: wsrep('ready') === 'ON' && wsrep('cluster_status') === 'Primary' && state === 'Synced',
    view: `${wsrep('cluster_state_uuid')} ${wsrep('cluster_conf_id')}`,
  };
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
    // MySQL 5.7 knows only the second statement, and MySQL 8.4 only the first.
    const [source] = await sql.records('SHOW REPLICA STATUS').catch((error: unknown) => {
      if (codeOf(error) !== 'ER_PARSE_ERROR') throw error;
      return sql.records('SHOW SLAVE STATUS');
    });
    if (source === undefined) return { ...known, link: 'none' };
    const threads = ['IO', 'SQL'].map(
      (one) => source[`Replica_${one}_Running`] ?? source[`Slave_${one}_Running`],
    );
    // A primary may keep the settings of a source, from its promotion or for the way back.
    if (
      !known.readOnly &&
      threads.every((one) => one === 'No') &&
      (await sql.query(REPLICAS)).length > 0
    )
      return { ...known, link: 'none', source: 'set' };
    const lagSeconds = Number(source['Seconds_Behind_Source'] ?? source['Seconds_Behind_Master']);
    const problem = ['IO', 'SQL']
      .flatMap((one, index) =>
        threadProblem(one, threads[index], Number(source[`Last_${one}_Errno`])),
      )
      .join(' and ');
    return {
      ...known,
      ...(problem !== '' && { problem }),
      lagSeconds,
      link: threads.every((one) => one === 'Yes') ? 'up' : 'down',
      source: ['IO', 'SQL'].some(
        (one, index) => threads[index] === 'No' && Number(source[`Last_${one}_Errno`]) > 0,
      )
        ? 'failed'
        : 'set',
    };
  } catch (error) {
    if (codeOf(error) !== 'ER_SPECIFIC_ACCESS_DENIED_ERROR') throw error;
    return { ...known, link: 'forbidden' };
  }
}

/** The text of the error is left out, because it may quote a statement with a password. */
function threadProblem(thread: string, running: unknown, errno: number): readonly string[] {
  if (running === 'Yes') return [];
  const state = running === 'No' ? 'has stopped' : 'is not connected';
  return [`its ${thread} thread ${state}${errno > 0 ? ` with error ${errno}` : ''}`];
}

/** Whether clients may write to a server. A replica may accept writes, but no other server would get them. */
export const isWriter = (status: SqlStatus): boolean =>
  status.kind === 'galera'
    ? status.serves
    : !status.readOnly && (status.link === 'none' || status.link === 'forbidden');

/** Turns the statuses of a cluster's servers into observations and redundancy. */
export interface SqlView {
  observe(machine: string, status: SqlStatus): Observation;
  redundancy(observations: ReadonlyMap<string, Observation>): Redundancy;
}

/**
 * The addresses that Galera lists may be `AUTO` or unknown names, so members are derived from the
 * views: two nodes overlap if they report the same view, or if both components together would have
 * more voters than there are.
 */
export function sqlView(nodes: number): SqlView {
  const views = new Map<string, GaleraStatus>();
  // An arbitrator votes, and is no node.
  let voters = nodes;
  return {
    observe: (machine, status) => {
      if (status.kind === 'replication') return observationOf(machine, status);
      const { serves, state, size, view } = status;
      views.set(machine, status);
      voters = Math.max(voters, size);
      const together = [...views].filter(
        ([name, other]) =>
          name === machine || other.size + size > voters || (size > 1 && other.view === view),
      );
      const members = size === voters ? [...views.keys()] : together.map(([name]) => name);
      return {
        reachable: true,
        role: serves ? 'primary' : 'none',
        members: members.toSorted(),
        state: { state, size },
      };
    },
    redundancy: (observations) => {
      const seen = [...observations.values()];
      if (views.size === 0) return replicationRedundancy(observations);
      const sizes = seen.flatMap(({ role, state }) =>
        role === 'primary' ? Number(state['size']) : [],
      );
      const absent = voters - Math.min(voters, ...sizes);
      return {
        full: sizes.length === seen.length && absent === 0,
        detail: [
          `${sizes.length} of ${seen.length} nodes synced`,
          ...(absent === 0 ? [] : [`${absent} of ${voters} voters absent`]),
          ...[...observations]
            .filter(([, { reachable, role }]) => reachable && role === 'none')
            .map(([name, { state }]) => `${name} is ${state['state']}`),
        ].join(', '),
      };
    },
  };
}

function observationOf(machine: string, status: ReplicationStatus): Observation {
  const { readOnly, link, problem } = status;
  const role =
    link === 'forbidden' && !readOnly ? 'unknown' : isWriter(status) ? 'primary' : 'replica';
  return {
    reachable: true,
    role,
    members: [machine],
    state: { readOnly, link, ...(problem !== undefined && { problem }) },
  };
}

/** Servers that replicate from each other have no primary. */
function replicationRedundancy(observations: ReadonlyMap<string, Observation>): Redundancy {
  const seen = [...observations.values()];
  if (seen.some(({ state }) => state['link'] === 'forbidden')) return allUp(observations);
  const primaries = seen.filter(({ role }) => role === 'primary').length;
  const following = seen.filter(
    ({ role, state }) => role === 'replica' && state['link'] === 'up',
  ).length;
  const writable = seen.some(({ state }) => state['readOnly'] === false);
  const problems = [...observations].flatMap(([name, { state }]) =>
    state['problem'] === undefined ? [] : `; ${name}: ${state['problem']}`,
  );
  return {
    full: writable && primaries <= 1 && primaries + following === seen.length,
    detail: `${primaries} of ${seen.length} nodes are primary, and ${following} replicate${problems.join('')}`,
  };
}
