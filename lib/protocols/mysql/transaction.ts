import type { Sql } from './connection.ts';
import { Definite } from './errors.ts';

/** Deadlocks are normal and are retried, as in oslo.db (wrap_db_retry, max_retries 5). */
const ATTEMPTS = 6;

/**
 * Runs `work` in one transaction. A transaction that loses a conflict is definitely rolled back,
 * and is retried. One that fails before its COMMIT was sent definitely did not take effect.
 */
export async function inTransaction<T>(sql: Sql, work: () => Promise<T>): Promise<T> {
  for (let attempt = 1; ; attempt += 1) {
    try {
      return await once(sql, work);
    } catch (error) {
      if (!isDeadlock(error) || attempt === ATTEMPTS) throw error;
    }
  }
}

async function once<T>(sql: Sql, work: () => Promise<T>): Promise<T> {
  const value = await begun(sql, work);
  await sql.query('COMMIT');
  return value;
}

async function begun<T>(sql: Sql, work: () => Promise<T>): Promise<T> {
  try {
    await sql.query('BEGIN');
    return await work();
  } catch (error) {
    if (!sql.lost && !isDeadlock(error)) await sql.query('ROLLBACK');
    throw isDeadlock(error) ? error : new Definite('failed before COMMIT', error);
  }
}

/**
 * A lock conflict on this node, or a certification conflict that another node's transaction won.
 */
const isDeadlock = (error: unknown): boolean =>
  error instanceof Error && 'code' in error && error.code === 'ER_LOCK_DEADLOCK';
