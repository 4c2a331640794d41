import { monotonicClock } from '../../core/async/clock.ts';
import { eventually } from '../../core/async/eventually.ts';
import { within } from '../../core/async/within.ts';
import type { Host, Machine } from '../../core/cluster/machine.ts';
import type { Json } from '../../core/history/format/values.ts';
import type {
  Client,
  DataModel,
  Operation,
  WorkloadClientOptions,
} from '../../core/model/system.ts';
import { openFailoverClient, type Session } from '../failover-client.ts';
import { account, connectSql, type Login, type Sql, type SqlConnection } from './connection.ts';
import { classify } from './errors.ts';

const BACK_OFF_MS = 100;
const READ_WITHIN_MS = 10_000;

/** Galera itself waits up to repl.causal_read_timeout (30 s) until a node has caught up. */
const WORK_WITHIN_MS = 60_000;

/** Makes reads wait until a Galera node has applied everything that the cluster has committed. */
export const CAUGHT_UP = 'SET SESSION wsrep_sync_wait = 15';

/** Runs one operation and returns its result. Rejects with the driver's errors. */
export type Execute = (sql: Sql, operation: Operation) => Promise<Json | undefined>;

export interface ClientOptions {
  readonly carry: Execute;
  /** Statements for every new connection. */
  readonly greet?: readonly string[];
}

/** How the SQL data models reach a cluster. */
export interface SqlAccess {
  open(machines: readonly Machine[], options: WorkloadClientOptions, client: ClientOptions): Client;
  /** Runs `work` on a node that accepts writes. */
  onWriter<T>(machines: readonly Machine[], work: (sql: Sql) => Promise<T>): Promise<T>;
  /** Runs `work` on a node once it has caught up with its peers. */
  onCaughtUp<T>(machine: Machine, work: (sql: Sql) => Promise<T>): Promise<T>;
  /** Runs `work` on a node whatever the state of its replication. For a system that rebuilds nodes. */
  readonly onNode?: <T>(machine: Machine, work: (sql: Sql) => Promise<T>) => Promise<T>;
}

/** The final reads of a data model whose data `select` returns. */
export const finalReadsBy = (
  select: (sql: Sql) => Promise<readonly Json[]>,
  access: SqlAccess,
): Pick<DataModel, 'readAll' | 'readAsItIs'> => {
  const { onNode } = access;
  return {
    readAll: (machine) => access.onCaughtUp(machine, select),
    ...(onNode && { readAsItIs: (machine) => onNode(machine, select) }),
  };
};

export interface SqlClientOptions extends ClientOptions {
  /** Behind a proxy or a virtual IP: the query for the name of the machine that responds. */
  readonly nameQuery?: string;
}

/** Opens a client. Each client prefers a different host, so that all of them receive writes. */
export function openSqlClient(
  hosts: readonly Host[],
  { clock, clientIndex, timeoutMs }: WorkloadClientOptions,
  options: SqlClientOptions,
): Client {
  const first = clientIndex % hosts.length;
  return openFailoverClient<Host>({
    clock,
    timeoutMs,
    backOffMs: BACK_OFF_MS,
    machines: [...hosts.slice(first), ...hosts.slice(0, first)],
    connect: async (host, withinMs) => {
      const sql = await connectSql(host, withinMs);
      const greeted = await within(clock, withinMs, greet(sql, host, options)).catch(
        () => 'late' as const,
      );
      if (greeted !== 'late') return greeted.value;
      sql.destroy();
      throw new Error(`${host.name}: no response after the login`);
    },
  });
}

async function greet(sql: Sql, host: Host, options: SqlClientOptions): Promise<Session> {
  const { nameQuery } = options;
  const machine = nameQuery === undefined ? host.name : (await sql.query(nameQuery))[0]?.[0];
  return sessionOn(sql, String(machine), options);
}

/** A client's session on an open connection to the node on `machine`. */
export async function sessionOn(
  sql: Sql,
  machine: string,
  { carry, greet = [] }: ClientOptions,
): Promise<Session> {
  for (const statement of greet) await sql.query(statement);
  let serves = true;
  return {
    get broken() {
      return sql.lost || !serves;
    },
    destroy: sql.destroy,
    execute: async (operation) => {
      try {
        const value = await carry(sql, operation);
        return {
          type: 'ok',
          machine,
          ...(value === undefined ? {} : { value }),
        };
      } catch (thrown) {
        const { type, error, serves: stillServes } = classify(thrown);
        serves = stillServes;
        return { type, error, machine };
      }
    },
  };
}

/** Runs `work` on a connection of its own. */
export async function onConnection<T>(
  host: Host,
  work: (sql: SqlConnection) => Promise<T>,
  login: Login = account,
): Promise<T> {
  const sql = await connectSql(host, READ_WITHIN_MS, login);
  try {
    const answer = await within(monotonicClock, WORK_WITHIN_MS, work(sql));
    if (answer !== 'late') return answer.value;
    throw new Error(`${host.name}: no response within ${WORK_WITHIN_MS / 1_000} s`);
  } finally {
    sql.destroy();
  }
}

/**
 * Like `onConnection`, but retries errors. A node may refuse queries during a view change, and the
 * goal here is to read its data, not to test its availability.
 */
export const readFrom = <T>(
  host: Host,
  work: (sql: SqlConnection) => Promise<T>,
  login: Login = account,
): Promise<T> =>
  eventually(
    `${host.name} returns its data`,
    async () => ({ done: await onConnection(host, work, login) }),
    { clock: monotonicClock, withinMs: READ_WITHIN_MS },
  );
