import { messageOf } from '../../core/errors/errors.ts';
import type { Classified } from '../session.ts';

/**
 * The errors after which a write certainly did not happen; docs/reference/protocols/etcd.md has the sources. A full database is
 * not among them: a member may apply a write, and then report that.
 */
const definite: ReadonlyMap<string, string> = new Map([
  ['no leader', 'NO_LEADER'],
  ['user name is empty', 'NO_USER'],
  ['permission denied', 'PERMISSION_DENIED'],
]);

/** etcd's own clients also distinguish its errors by their text. */
const reasonOf = (thrown: unknown): string => /etcdserver: (.*)/.exec(messageOf(thrown))?.[1] ?? '';

export function classify(thrown: unknown): Classified {
  const message = messageOf(thrown);
  const code = definite.get(reasonOf(thrown));
  return {
    type: code === undefined ? 'info' : 'fail',
    error: { code: code ?? /^\d+ ([A-Z_]+):/.exec(message)?.[1] ?? 'UNKNOWN', message },
    serves: false,
  };
}

export const isFromServer = (thrown: unknown): boolean => reasonOf(thrown) !== '';

export const isForbidden = (thrown: unknown): boolean => reasonOf(thrown) === 'permission denied';

export const PREFIX_HINT =
  'Set `prefix` to one that the user may read and write, or change `user`.';

/** The limits are --max-request-bytes and --max-txn-ops. */
export const isTooLarge = (thrown: unknown): boolean =>
  ['request is too large', 'too many operations in txn request'].includes(reasonOf(thrown));

export const isFromLearner = (thrown: unknown): boolean =>
  reasonOf(thrown) === 'rpc not supported for learner';

export const needsToken = (thrown: unknown): boolean =>
  ['user name is empty', 'invalid auth token'].includes(reasonOf(thrown));

export const isRefusal = (thrown: unknown): boolean =>
  needsToken(thrown) || reasonOf(thrown).startsWith('authentication failed');
