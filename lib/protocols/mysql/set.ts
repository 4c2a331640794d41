import type { DataModel } from '../../core/model/system.ts';
import { finalReadsBy, type SqlAccess } from './access.ts';
import type { Sql } from './connection.ts';

/** The `set` data model: a table, in which each add is an autocommitted INSERT. */
export const sqlSet = (access: SqlAccess): DataModel => ({
  notApplicable: { duplicates: 'the primary key rejects a duplicate element' },
  prepare: async (machines) => {
    await access.onWriter(machines, (sql) =>
      sql.query('CREATE TABLE elements (element BIGINT NOT NULL PRIMARY KEY)'),
    );
    for (const machine of machines) await access.onCaughtUp(machine, selectElements);
  },
  disconnectsAfterLoad: true,
  open: (machines, options) =>
    access.open(machines, options, {
      carry: async (sql, { f, value }) => {
        if (f === 'read') return [...(await selectElements(sql))];
        await sql.query('INSERT INTO elements (element) VALUES (?)', [Number(value)]);
        return undefined;
      },
    }),
  ...finalReadsBy(selectElements, access),
});

/** The elements on this node now. Without wsrep_sync_wait they may lag behind the other nodes. */
async function selectElements(sql: Sql): Promise<readonly number[]> {
  const rows = await sql.query('SELECT element FROM elements ORDER BY element');
  return rows.map(([element]) => Number(element));
}
