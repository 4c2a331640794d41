import { monotonicClock } from '../../core/async/clock.ts';
import { within } from '../../core/async/within.ts';
import { firstOf, serverOn } from '../../deployment/directory.ts';
import { connectLines } from '../line-connection.ts';
import { CONNECT_WITHIN_MS, type Members, type Protocol } from '../protocol.ts';
import { memcachedCache } from './cache.ts';
import { get } from './commands.ts';
import { memcachedRedundancy } from './redundancy.ts';
import { hashClient } from './settings.ts';
import { watchMemcached } from './watch.ts';

/** memcached's text protocol. Clients choose a server, or a proxy, by the key. */
export const memcachedProtocol = ({ nodes, entries, endpointOf }: Members): Protocol => ({
  logIn: async (server, inRun) => {
    const endpoint = endpointOf(server, inRun);
    const connection = await connectLines(endpoint, endpoint.port, CONNECT_WITHIN_MS);
    const answer = await within(
      monotonicClock,
      CONNECT_WITHIN_MS,
      get(connection, 'blackstart'),
    ).finally(connection.close);
    if (answer === 'late') throw new Error(`no response within ${CONNECT_WITHIN_MS} ms`);
  },
  watch: (machine) => watchMemcached(endpointOf(serverOn(nodes, machine), machine)),
  redundancy: memcachedRedundancy,
  roles: [],
  vocabularies: {
    cache: memcachedCache(hashClient, (machines) =>
      (entries.length > 0 ? entries : nodes).map((server) => endpointOf(server, firstOf(machines))),
    ),
  },
});
