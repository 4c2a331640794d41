import { monotonicClock } from '../../core/async/clock.ts';
import { within } from '../../core/async/within.ts';
import type { Observation, Watcher } from '../../core/model/system.ts';
import { connectLines, type LineConnection } from '../line-connection.ts';
import { unreachable } from '../polling.ts';
import { MEMCACHED_PORT, stats } from './commands.ts';
import type { Server } from './connections.ts';

/** A server that has not responded within this time counts as unreachable. */
const ANSWER_WITHIN_MS = 500;
/** Shorter, so that no connection attempt is pending when the poll times out. */
const CONNECT_WITHIN_MS = 400;

/** Polls one server with `stats`. Servers have no role, because nothing is replicated. */
export function watchMemcached(machine: Server): Watcher {
  let connection: LineConnection | undefined;
  const drop = () => {
    connection?.close();
    connection = undefined;
  };
  const ask = async (): Promise<ReadonlyMap<string, string>> => {
    if (connection === undefined || connection.closed) {
      connection = await connectLines(machine, machine.port ?? MEMCACHED_PORT, CONNECT_WITHIN_MS);
    }
    return stats(connection);
  };
  return {
    observe: async () => {
      const answer = await within(monotonicClock, ANSWER_WITHIN_MS, ask()).catch(
        () => 'late' as const,
      );
      if (answer !== 'late') return observationOf(machine.name, answer.value);
      drop();
      return unreachable;
    },
    [Symbol.asyncDispose]: async () => drop(),
  };
}

/** The observation of a server that has responded. */
export const observationOf = (name: string, facts: ReadonlyMap<string, string>): Observation => ({
  reachable: true,
  role: 'none',
  members: [name],
  state: {
    version: facts.get('version') ?? '',
    uptimeSeconds: Number(facts.get('uptime')),
    items: Number(facts.get('curr_items')),
    evictions: Number(facts.get('evictions')),
  },
});
