import { codeOf, messageOf } from '../../core/errors/errors.ts';
import { rethrowOfQuery } from '../../core/errors/unreadable-answer.ts';
import type { Classified } from '../session.ts';
import { Definite } from '../sql/transaction.ts';

/**
 * Errors after which a single-statement transaction certainly did not commit. After any other error
 * it may have. docs/reference/protocols/mysql.md has the sources.
 */
const definite: ReadonlyMap<string, string> = new Map([
  ['ER_LOCK_DEADLOCK', 'deadlock, or certification failed: another node was first; rolled back'],
  ['ER_CHECKREAD', 'a row has changed since the snapshot; rolled back'],
  ['ER_LOCK_WAIT_TIMEOUT', 'waited too long for a row lock; the statement was rolled back'],
  ['ER_UNKNOWN_COM_ERROR', 'WSREP has not yet prepared node for application use'],
  ['ER_OPTION_PREVENTS_STATEMENT', 'the server is read-only'],
  ['ER_NO_SUCH_TABLE', 'the table does not exist there (yet)'],
]);

/** Errors which mean that this node is not serving now, so the client should try another. */
const notServing: ReadonlySet<string> = new Set([
  'ER_UNKNOWN_COM_ERROR',
  'ER_SERVER_SHUTDOWN',
  // Group Replication does not accept the commit.
  'ER_RUN_HOOK_ERROR',
  'ER_OPTION_PREVENTS_STATEMENT',
]);

/** The group has rejected the commit, or InnoDB has given the transaction's locks to one from another member. */
export const isRollbackAtCommit = (error: unknown): boolean =>
  codeOf(error) === 'ER_TRANSACTION_ROLLBACK_DURING_COMMIT' ||
  (codeOf(error) === 'ER_ERROR_DURING_COMMIT' && /\b149\b/.test(messageOf(error)));

/** Wraps an error that may be the answer to a proxy's retry. The first attempt may still have succeeded. */
export class MaybeReplayed extends Error {
  constructor(cause: unknown) {
    super(messageOf(cause), { cause });
  }
}

/** What an error of the driver means for the operation and for the connection. */
export function classify(thrown: unknown): Classified {
  const isDefinite = thrown instanceof Definite;
  const isReplayed = thrown instanceof MaybeReplayed;
  const code = codeOf(isDefinite || isReplayed ? thrown.cause : thrown);
  return {
    type: isDefinite || (definite.has(code) && !isReplayed) ? 'fail' : 'info',
    error: { code, message: messageOf(thrown) },
    serves: !notServing.has(code),
  };
}

/** For the errors of a status query. A server that does not know its syntax or its names is not down. */
export const rethrowOfStatus = (asked: string): ((thrown: unknown) => never) =>
  rethrowOfQuery(asked, (thrown) =>
    /^ER_(PARSE_ERROR|BAD_FIELD_ERROR|NO_SUCH_TABLE|UNKNOWN_(TABLE|SYSTEM_VARIABLE))$/.test(
      Object(thrown).code,
    ),
  );
