/** One server as an HAProxy sees it. */
export interface BackendServer {
  readonly name: string;
  /** UP, DOWN, `UP 1/3` (going down), `no check` ...: HAProxy management guide, 9.1. */
  readonly status: string;
}

/** The `type` of a server's row. The others are 0 (frontend), 1 (backend) and 3 (listener, with `option socket-stats`). */
const SERVER = '2';

/**
 * The servers in HAProxy's statistics in CSV, except those of some backends. Undefined if the text is something else,
 * such as the page that asks for the password of `stats auth`.
 */
export function serversIn(
  csv: string,
  except: readonly string[] = [],
): readonly BackendServer[] | undefined {
  const [head = '', ...rows] = csv.trim().split('\n');
  const columns = head.replace(/^# /, '').split(',');
  const nameAt = columns.indexOf('svname');
  const statusAt = columns.indexOf('status');
  const typeAt = columns.indexOf('type');
  if ([nameAt, statusAt, typeAt].includes(-1)) return undefined;
  return rows
    .map((row) => row.split(','))
    .filter((values) => values[typeAt] === SERVER && !except.includes(values[0] ?? ''))
    .map((values) => ({ name: values[nameAt] ?? '', status: values[statusAt] ?? '' }));
}

/** Whether the server gets requests. An unchecked server always does. */
export const isInUse = ({ status }: BackendServer): boolean =>
  status.startsWith('UP') || status === 'no check';

/** Whether the server is healthy and has no failed check. */
export const isHealthy = ({ status }: BackendServer): boolean =>
  status === 'UP' || status === 'no check';
