import type { ElementRange } from '../../history/set-reads.ts';
import type { DataModel } from '../../model/scenario/system.ts';
import { inPages, PAGE_ELEMENTS } from '../final-read.ts';
import { readRanges } from '../operations.ts';
import type { Dialect } from './access.ts';
import { finalReadsBy, type Sql, type SqlAccess, untilOnEveryNode } from './access.ts';

/** The `set` data model: a table, in which each add is an autocommitted INSERT. */
export const sqlSet = (access: SqlAccess, dialect: Dialect): DataModel => ({
  notApplicable: { duplicates: 'the primary key rejects a duplicate element' },
  prepare: async (machines) => {
    await access.onWriter(machines, (sql) =>
      sql.query(
        `CREATE TABLE ${dialect.tablePrefix}elements (element BIGINT NOT NULL PRIMARY KEY)`,
      ),
    );
    await untilOnEveryNode((sql) => selectElements(sql, dialect), access, machines);
  },
  disconnectsAfterLoad: true,
  readsRanges: true,
  open: (machines, options) =>
    access.open(machines, options, {
      carry: async (sql, { f, value }) => {
        if (f === 'read') return readRanges(value, (range) => selectElements(sql, dialect, range));
        await sql.query(`INSERT INTO ${dialect.tablePrefix}elements (element) VALUES (?)`, [
          Number(value),
        ]);
        return undefined;
      },
    }),
  ...finalReadsBy((sql) => selectInPages(sql, dialect), access),
});

/** The elements on this node now. They may lag behind the other nodes. */
export async function selectElements(
  sql: Sql,
  { tablePrefix }: Dialect,
  range?: ElementRange,
): Promise<readonly number[]> {
  const within = range ? `WHERE element >= ${range[0]} AND element < ${range[1]} ` : '';
  const rows = await sql.query(
    `SELECT element FROM ${tablePrefix}elements ${within}ORDER BY element`,
  );
  return rows.map(([element]) => Number(element));
}

export const selectInPages = (sql: Sql, { tablePrefix }: Dialect): Promise<readonly number[]> =>
  inPages(async (before) => {
    const after = before.length === 0 ? '' : `WHERE element > ${before.at(-1)} `;
    const rows = await sql.query(
      `SELECT element FROM ${tablePrefix}elements ${after}ORDER BY element LIMIT ${PAGE_ELEMENTS}`,
    );
    return rows.map(([element]) => Number(element));
  });
