import { z } from 'zod';
import { messageOf, UsageError } from '../../core/errors/errors.ts';
import type { Json } from '../../core/history/format/values.ts';
import type { DataModel, WorkloadSettings } from '../../core/model/system.ts';
import type { SqlAccess } from './access.ts';
import type { Sql } from './connection.ts';
import { inTransaction } from './transaction.ts';

const transactionSchema = z.array(
  z.union([
    z.tuple([z.literal('append'), z.int(), z.int()]),
    z.tuple([z.literal('r'), z.int(), z.null()]),
  ]),
);

type MicroOperation = z.infer<typeof transactionSchema>[number];

/** Maps a workload's isolation level to the level that a session requests from MariaDB. */
const levels: Readonly<Record<string, string>> = {
  'read-uncommitted': 'READ UNCOMMITTED',
  'read-committed': 'READ COMMITTED',
  'repeatable-read': 'REPEATABLE READ',
  'snapshot-isolation': 'REPEATABLE READ',
  serializable: 'SERIALIZABLE',
  'strict-serializable': 'SERIALIZABLE',
};

/**
 * The `list-append` data model: lists stored as text in a table. An append is a single statement
 * that creates the list if it does not exist.
 */
export const sqlListAppend = (access: SqlAccess): DataModel => ({
  prepare: (machines, settings) =>
    access.onWriter(machines, async (sql) => {
      await sql.query('CREATE TABLE lists (k INT NOT NULL PRIMARY KEY, v TEXT NOT NULL)');
      await assertCommitsAt(sql, levelOf(settings));
    }),
  disconnectsAfterLoad: true,
  open: (machines, options) =>
    access.open(machines, options, {
      greet: [setLevel(levelOf(options.settings))],
      carry: (sql, { value }) =>
        inTransaction(sql, async () => {
          const done: Json[] = [];
          for (const operation of transactionSchema.parse(value)) {
            done.push(await execute(sql, operation));
          }
          return done;
        }),
    }),
});

/** The workload's lists are numbered from 0. */
const UNUSED_KEY = -1;

/** Percona's cluster refuses to set SERIALIZABLE, and a multi-primary group refuses to write with it. */
async function assertCommitsAt(sql: Sql, level: string): Promise<void> {
  const commitAt = async (one: string): Promise<void> => {
    await sql.query(setLevel(one));
    await inTransaction(sql, () => append(sql, UNUSED_KEY, 0));
  };
  try {
    await commitAt(level);
  } catch (cause) {
    // If this fails too, the level is not the reason.
    await commitAt('READ COMMITTED');
    throw new UsageError(
      `list-append: the server refuses a transaction at the level ${level}: ${messageOf(cause)}`,
      {
        hint: 'Give the workload `isolation: read-committed`, which this server accepts.',
        cause,
      },
    );
  }
}

const setLevel = (level: string): string => `SET SESSION TRANSACTION ISOLATION LEVEL ${level}`;

/** Runs one micro-operation and returns it. A read includes the values that it read. */
async function execute(sql: Sql, [verb, key, element]: MicroOperation): Promise<Json> {
  if (verb === 'r') return [verb, key, await read(sql, key)];
  await append(sql, key, element);
  return [verb, key, element];
}

const levelOf = ({ isolation = 'serializable' }: WorkloadSettings): string =>
  levels[String(isolation)] ?? 'SERIALIZABLE';

const append = (sql: Sql, key: number, element: number) =>
  sql.query(
    "INSERT INTO lists (k, v) VALUES (?, ?) ON DUPLICATE KEY UPDATE v = CONCAT(v, ',', VALUES(v))",
    [key, String(element)],
  );

async function read(sql: Sql, key: number): Promise<number[]> {
  const [row] = await sql.query('SELECT v FROM lists WHERE k = ?', [key]);
  return row === undefined ? [] : String(row[0]).split(',').map(Number);
}
