import { codeOf, messageOf } from '../../core/errors/errors.ts';
import type { Classified } from '../session.ts';
import { Definite } from '../sql/transaction.ts';

const READ_ONLY = '25006';
export const FORBIDDEN = '42501';
export const NO_SUCH_TABLE = '42P01';

/** serialization_failure and deadlock_detected. */
export const CONFLICTS: readonly string[] = ['40001', '40P01'];

/**
 * The SQLSTATEs after which nothing was committed. docs/reference/protocols/postgresql.md has the sources. A shutdown is not one
 * of them: it may end the wait for a synchronous standby, which follows the commit.
 */
const DEFINITE: readonly string[] = [...CONFLICTS, READ_ONLY];

export function classify(thrown: unknown): Classified {
  const isDefinite = thrown instanceof Definite;
  const code = codeOf(isDefinite ? thrown.cause : thrown);
  return {
    type: isDefinite || DEFINITE.includes(code) ? 'fail' : 'info',
    error: { code, message: messageOf(thrown) },
    // The classes 08 and 57P announce the end of the connection.
    serves: code !== READ_ONLY && !/^(08|57P)/.test(code),
  };
}

/** The driver and the poolers have no SQLSTATE of their own for a refused login. */
export const isRefusal = (thrown: unknown): boolean =>
  /^(28...|3D000|42501)$/.test(codeOf(thrown)) ||
  /password|authenticat|no such (user|database)|SSL required|not support SSL/.test(
    messageOf(thrown),
  );

/** What the user must change, if an error means that the workload can never run. */
export function remedyFor(thrown: unknown): string | undefined {
  // insufficient_privilege, invalid_schema_name and duplicate_table.
  if ([FORBIDDEN, '3F000', '42P07'].includes(codeOf(thrown)))
    return 'Set `user` and `database` so that the user can create the table, for example after GRANT CREATE ON SCHEMA public.';
  return /statement pooling/.test(messageOf(thrown))
    ? 'Set `pool_mode` of PgBouncer to transaction, or use the workload `set`.'
    : undefined;
}
