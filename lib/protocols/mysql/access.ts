import type { Machine } from '../../core/cluster/machine.ts';
import type { Json } from '../../core/history/format/values.ts';
import type {
  Client,
  DataModel,
  Operation,
  WorkloadClientOptions,
} from '../../core/model/system.ts';
import type { Session } from '../failover-client.ts';
import type { Sql } from './connection.ts';
import { classify } from './errors.ts';

export const BACK_OFF_MS = 100;

/** Galera itself waits up to repl.causal_read_timeout (30 s) until a node has caught up. */
export const WORK_WITHIN_MS = 60_000;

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
