import { isDeepStrictEqual } from 'node:util';
import { monotonicClock } from '../../../../core/async/clock.ts';
import { withTimeout } from '../../../../core/async/within.ts';
import type { Host } from '../../../../model/cluster/machine.ts';
import type { DataModel } from '../../../../model/scenario/system.ts';
import type { Session } from '../../../../protocols/failover-client.ts';
import { connectSql, type SqlConnection } from '../../../../protocols/mysql/connection.ts';
import { mysqlDialect } from '../../../../protocols/mysql/data-models.ts';
import { classify } from '../../../../protocols/mysql/errors.ts';
import { fetchReplication, whyBehind } from '../../../../protocols/mysql/replication.ts';
import { readRanges } from '../../../../protocols/operations.ts';
import type { Sql } from '../../../../protocols/sql/access.ts';
import { selectElements, selectInPages } from '../../../../protocols/sql/set.ts';
import { readFrom } from '../../clients/sql.ts';
import { virtualIp } from '../names.ts';
import { agent } from '../replication.ts';
import { CONNECT_WITHIN_MS, openClientAt } from './requests.ts';

const UNIQUE = 'the primary key rejects a second copy of an element';
const CATCH_UP_SECONDS = 1;
const WORK_WITHIN_MS = 20_000;

/**
 * A set stored in a table of the MariaDB at the first virtual IP. There is one copy, which serves
 * the final read of every node.
 */
export const sharedSet: DataModel = {
  notApplicable: { duplicates: UNIQUE, divergence: 'all nodes share one database' },
  readsRanges: true,
  prepare: async (machines) => {
    await on(virtualIp(machines), (sql) =>
      sql.query('CREATE TABLE elements (element BIGINT NOT NULL PRIMARY KEY)'),
    );
  },
  open: (machines, options) => openClientAt(virtualIp(machines), options, openSession),
  readAll: (machine) => on(virtualIp([machine]), inPages),
};

/**
 * The same set with a replica on each node. Each replica is read once it has caught up.
 */
export const replicatedSet: DataModel = {
  ...sharedSet,
  notApplicable: { duplicates: UNIQUE },
  readAll: (machine) => readReplica(machine, inPages),
};

/** Runs `work` on a node once it has caught up with the server at the virtual IP. */
export async function readReplica<T>(machine: Host, work: (sql: Sql) => Promise<T>): Promise<T> {
  const position = await on(virtualIp([machine]), (sql) => variableOf(sql, '@@gtid_binlog_pos'));
  const ofPrimary = await on(virtualIp([machine]), work);
  const sourceOf = async (sql: SqlConnection) => (await fetchReplication(sql))?.sources[0];
  const read = async (sql: SqlConnection): Promise<T> => {
    if (isDeepStrictEqual(await work(sql), ofPrimary)) return ofPrimary;
    const waited = await sql.query('SELECT MASTER_GTID_WAIT(?, ?)', [position, CATCH_UP_SECONDS]);
    const source = await sourceOf(sql);
    if (String(waited) === '0' || source === undefined || source.hasFailed) return work(sql);
    throw new Error(whyBehind(source));
  };
  return readFrom(machine, read, {
    login: agent,
    position: async (sql) => (await sourceOf(sql))?.applied,
  });
}

const inPages = (sql: Sql): Promise<readonly number[]> => selectInPages(sql, mysqlDialect);

async function openSession(host: Host): Promise<Session> {
  const sql = await connectSql(host, CONNECT_WITHIN_MS);
  const named = withTimeout(
    monotonicClock,
    variableOf(sql, '@@hostname'),
    CONNECT_WITHIN_MS,
    'its name',
  );
  const machine = await named.catch((error: unknown) => {
    sql.destroy();
    throw error;
  });
  return {
    get broken() {
      return sql.lost;
    },
    destroy: sql.destroy,
    ping: () => sql.query('SELECT 1'),
    execute: async ({ f, value }) => {
      try {
        if (f === 'read') {
          const read = readRanges(value, (range) => selectElements(sql, mysqlDialect, range));
          return { type: 'ok', machine, value: await read };
        }
        await sql.query('INSERT INTO elements (element) VALUES (?)', [Number(value)]);
        return { type: 'ok', machine };
      } catch (thrown) {
        const { type, error } = classify(thrown);
        return { type, error, machine };
      }
    },
  };
}

async function on<T>(host: Host, work: (sql: Sql) => Promise<T>): Promise<T> {
  const sql = await connectSql(host, WORK_WITHIN_MS);
  return withTimeout(
    monotonicClock,
    work(sql),
    WORK_WITHIN_MS,
    `the MariaDB at ${host.name}`,
  ).finally(sql.destroy);
}

const variableOf = async (sql: Sql, variable: `@@${string}`): Promise<string> =>
  String((await sql.query(`SELECT ${variable}`))[0]?.[0]);
