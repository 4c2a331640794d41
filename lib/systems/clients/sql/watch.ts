import { monotonicClock } from '../../../core/async/clock.ts';
import { within } from '../../../core/async/within.ts';
import type { Host } from '../../../core/cluster/machine.ts';
import type { Observation, Watcher } from '../../../core/model/system.ts';
import {
  account,
  connectSql,
  type Login,
  type SqlConnection,
} from '../../../protocols/mysql/connection.ts';

/** A server that does not report its status within this time counts as unreachable. */
const POLL_TIMEOUT_MS = 500;

const unreachable: Observation = { reachable: false, role: 'none', members: [], state: {} };

/** Polls a server over a connection of its own, which is replaced after any failure. */
export function watchSql(
  host: Host,
  observe: (sql: SqlConnection) => Promise<Observation>,
  login: Login = account,
): Watcher {
  let sql: SqlConnection | undefined;
  const drop = () => {
    sql?.destroy();
    sql = undefined;
  };
  const ask = async (): Promise<Observation> => {
    if (sql === undefined || sql.lost) sql = await connectSql(host, POLL_TIMEOUT_MS, login);
    return observe(sql);
  };
  return {
    observe: async () => {
      const answer = await within(monotonicClock, POLL_TIMEOUT_MS, ask()).catch(
        () => 'late' as const,
      );
      if (answer !== 'late') return answer.value;
      drop();
      return unreachable;
    },
    [Symbol.asyncDispose]: async () => drop(),
  };
}
