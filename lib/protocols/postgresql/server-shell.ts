import { randomUUID } from 'node:crypto';
import type { Sql } from '../sql/access.ts';

/** `read` without -r undoes the escapes of COPY. */
const INPUT = `SELECT unnest(ARRAY[setting, current_setting('primary_conninfo')])
  FROM pg_config WHERE name = 'BINDIR'`;

/**
 * Has a server run a script in its data folder, and returns the output. The script thus has the user, the variables and
 * the network of a WAL receiver, on every platform. It needs a superuser.
 *
 * The script gets `$source`, which is primary_conninfo and so never leaves the node, and a temporary folder `$work`.
 */
export async function runOnServer(sql: Sql, script: string): Promise<string> {
  const work = `/tmp/blackstart-${randomUUID()}`;
  const program = `read bin; read source; work=${work}; export PATH="$bin:$PATH" LC_ALL=C
mkdir -m 700 $work || exit
(${script}) > $work/output 2>&1
exit 0`;
  await sql.query(`COPY (${INPUT}) TO PROGRAM ?`, [program]);
  try {
    const [[output] = []] = await sql.query('SELECT pg_read_binary_file(?)', [`${work}/output`]);
    return String(output);
  } finally {
    await sql.query('COPY (SELECT WHERE false) TO PROGRAM ?', [`rm -r ${work}`]);
  }
}
