import { z } from 'zod';
import { monotonicClock } from '../../core/async/clock.ts';
import { within } from '../../core/async/within.ts';
import { PADDING } from '../discovery.ts';
import { portInFiles } from '../hints.ts';
import { connectLines } from '../line-connection.ts';
import { CONNECT_WITHIN_MS, type Members, type ProtocolSystem, serversFor } from '../members.ts';
import { wireOptions } from '../options.ts';
import type { WireProtocol } from '../protocol.ts';
import { firstOf, serverOn } from '../servers.ts';
import { memcachedCache } from './cache.ts';
import { get, MEMCACHED_PORT } from './commands.ts';
import { hashClient, type MemcachedClient } from './settings.ts';
import { MEMCACHED_STATES, memcachedRedundancy, watchMemcached } from './watch.ts';

const memcachedOptions = z.strictObject({ protocol: z.literal('memcached'), ...wireOptions });

type MemcachedOptions = z.output<typeof memcachedOptions>;

export const memcached = {
  name: 'memcached',
  options: memcachedOptions,
  usualPorts: { plain: MEMCACHED_PORT, tls: MEMCACHED_PORT },
  storesData: false,
  systemName: 'cache',
  workload: 'cache',
  system: memcachedSystem,
  servers: 'sharded',
  signature: {
    product: /memcached/,
    ports: [MEMCACHED_PORT],
    answers: (bytes) => bytes.startsWith('END\r\n'),
    logins: () => [{}],
  },
  hints: {
    guess: ({ nodes, through }) => {
      const { port, lines } = portInFiles(nodes, MEMCACHED_PORT, {
        flag: /\s(?:-p|--port)[= ]?(\d+)/,
      });
      return { lines: [...lines, ...through(port)] };
    },
  },
  discovery: {
    hello: 'get blackstart\r\n',
    largeMessage: (_, number) => `set blackstart-${number} 0 1 ${PADDING.length}\r\n${PADDING}\r\n`,
  },
} satisfies WireProtocol<MemcachedOptions>;

/**
 * This client retries at once if all hosts are dead. Otherwise its own timeout would add up to two minutes to the
 * downtime.
 */
const CLIENT: MemcachedClient = { ...hashClient, allDead: 'asks-all-again' };

/** memcached's text protocol. Clients choose a server, or a proxy, by the key. */
function memcachedSystem(members: Members): ProtocolSystem {
  const { nodes, entries, endpointOf } = members;
  return {
    logIn: async (server, inRun) => {
      const endpoint = endpointOf(server, inRun);
      const connection = await connectLines(endpoint, endpoint.port, CONNECT_WITHIN_MS);
      const answer = await within(
        monotonicClock,
        CONNECT_WITHIN_MS,
        get(connection, 'blackstart'),
      ).finally(connection.destroy);
      if (answer === 'late') throw new Error(`no response within ${CONNECT_WITHIN_MS} ms`);
    },
    watch: (machine) => watchMemcached(endpointOf(serverOn(nodes, machine), machine)),
    states: MEMCACHED_STATES,
    product: async (machine) => {
      const endpoint = endpointOf(serverOn(nodes, machine), machine);
      const connection = await connectLines(endpoint, endpoint.port, CONNECT_WITHIN_MS);
      return connection
        .ask('version\r', (line) => line.replace('VERSION', 'memcached'))
        .finally(connection.destroy);
    },
    redundancy: memcachedRedundancy,
    roles: [],
    dataModels: {
      cache: memcachedCache(CLIENT, (machines) =>
        serversFor(members, entries.length > 0 ? entries : nodes, 0).map((server) =>
          endpointOf(server, firstOf(machines)),
        ),
      ),
    },
  };
}
