import type { System } from '../../core/model/system.ts';
import type { SqlAccess } from '../../protocols/mysql/access.ts';

/** Each row has 1 KiB. A transaction stays far below the limits on the size of a write set. */
const ROWS_PER_INSERT = 4_096;

/** Fills the table `blackstart.preloaded`, and waits until every node has it. */
export const preloadGalera =
  (access: SqlAccess, mib: number): NonNullable<System['preload']> =>
  async (machines, { progress, signal }) => {
    progress(`loading ${mib} MiB into Galera`);
    const run = (statement: string) => access.onWriter(machines, (sql) => sql.query(statement));
    await run(
      'CREATE TABLE preloaded (id BIGINT NOT NULL PRIMARY KEY, payload VARCHAR(1024) NOT NULL)',
    );
    for (let first = 1; first <= mib * 1_024; first += ROWS_PER_INSERT) {
      signal?.throwIfAborted();
      const last = Math.min(first + ROWS_PER_INSERT - 1, mib * 1_024);
      await run(
        `INSERT INTO preloaded SELECT seq, REPEAT(MD5(seq), 32) FROM seq_${first}_to_${last}`,
      );
    }
    for (const machine of machines)
      await access.onCaughtUp(machine, (sql) => sql.query('SELECT MAX(id) FROM preloaded'));
  };
