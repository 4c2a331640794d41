import { monotonicClock } from '../../core/async/clock.ts';
import { within } from '../../core/async/within.ts';
import type { Machine } from '../../core/cluster/machine.ts';
import type { Watcher } from '../../core/model/system.ts';
import { unreachable } from '../../protocols/polling.ts';
import { type Connection, connectWatcher } from '../../protocols/redis/connection.ts';
import { REDIS_PORT, SENTINEL_PORT } from '../../protocols/redis/ports.ts';
import { fetchSentinelStatus, sentinelFacts } from '../../protocols/redis/sentinel-status.ts';
import { fetchServerStatus, observationOf } from '../../protocols/redis/server-status.ts';
import { hasSentinel } from './access.ts';
import { MASTER } from './constants.ts';

/** A server or sentinel that does not respond within this time counts as unreachable. */
const POLL_TIMEOUT_MS = 500;
/** Shorter, so that no connection attempt is still pending when a poll times out. */
const CONNECT_WITHIN_MS = 400;

/**
 * Polls a machine's server and, if it has one, its sentinel. Each reports which server is the
 * primary.
 */
export function watchRedis(machine: Machine, all: readonly Machine[]): Watcher {
  const server = poll(machine, REDIS_PORT, fetchServerStatus);
  const sentinel = hasSentinel(machine)
    ? poll(machine, SENTINEL_PORT, (connection) => fetchSentinelStatus(connection, MASTER))
    : undefined;
  return {
    observe: async () => {
      const [facts, opinion] = await Promise.all([server.ask(), sentinel?.ask()]);
      const observed = facts === undefined ? unreachable : observationOf(facts, machine, all);
      if (sentinel === undefined) return observed;
      return { ...observed, state: { ...observed.state, ...sentinelFacts(opinion, all) } };
    },
    [Symbol.asyncDispose]: async () => {
      server.drop();
      sentinel?.drop();
    },
  };
}

interface Poll<T> {
  /** Undefined if there was no response in time. */
  ask(): Promise<T | undefined>;
  drop(): void;
}

/** Polls over a dedicated connection, which is reopened after an error or a timeout. */
function poll<T>(
  machine: Machine,
  port: number,
  question: (connection: Connection) => Promise<T>,
): Poll<T> {
  let connection: Connection | undefined;
  const drop = () => {
    connection?.destroy();
    connection = undefined;
  };
  const ask = async (): Promise<T> => {
    if (connection === undefined || connection.lost) {
      connection = await connectWatcher(machine.address, port, CONNECT_WITHIN_MS);
    }
    return question(connection);
  };
  return {
    ask: async () => {
      const answer = await within(monotonicClock, POLL_TIMEOUT_MS, ask()).catch(
        () => 'late' as const,
      );
      if (answer !== 'late') return answer.value;
      drop();
      return undefined;
    },
    drop,
  };
}
