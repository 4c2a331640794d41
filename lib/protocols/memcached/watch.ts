import {
  anyValueOf,
  type Observation,
  type Redundancy,
  type Watcher,
} from '../../model/scenario/system.ts';
import { connectLines } from '../line-connection.ts';
import { pollOver } from '../polling.ts';
import { MEMCACHED_PORT, stats } from './commands.ts';
import type { Server } from './connections.ts';

/** Shorter than the timeout of a poll, so that no connection attempt outlasts it. */
const CONNECT_WITHIN_MS = 400;

/** Polls one server with `stats`. Servers have no role, because nothing is replicated. */
export function watchMemcached(machine: Server): Watcher {
  return pollOver(
    () => connectLines(machine, machine.port ?? MEMCACHED_PORT, CONNECT_WITHIN_MS),
    async (connection) => observationOf(machine.name, await stats(connection)),
    { ifLost: 'reconnect' },
  );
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

export const MEMCACHED_STATES = anyValueOf('version', 'uptimeSeconds', 'items', 'evictions');

/** Redundancy is full if every server responds. There is no replication to check. */
export function memcachedRedundancy(observations: ReadonlyMap<string, Observation>): Redundancy {
  const seen = [...observations];
  const silent = seen.filter(([, { reachable }]) => !reachable).map(([name]) => name);
  const answering = `${seen.length - silent.length} of ${seen.length} answer`;
  return {
    full: silent.length === 0,
    detail: silent.length === 0 ? answering : `${answering}, not ${silent.join(', ')}`,
  };
}
