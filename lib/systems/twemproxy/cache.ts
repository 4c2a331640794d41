import { hash } from 'node:crypto';
import { Redis } from 'ioredis';
import { monotonicClock } from '../../core/async/clock.ts';
import { within } from '../../core/async/within.ts';
import { type Host, machineNamed } from '../../core/cluster/machine.ts';
import { HarnessError, messageOf } from '../../core/errors/errors.ts';
import type { DataModel, WorkloadSettings } from '../../core/model/system.ts';
import { type CacheCommands, cacheKey, cacheTask } from '../../protocols/cache-entries.ts';
import { openFailoverClient, type Session } from '../../protocols/failover-client.ts';
import { connectLines } from '../../protocols/line-connection.ts';
import { get, set } from '../../protocols/memcached/commands.ts';
import { missedServers } from './missed-servers.ts';
import { type Backend, PORTS, TWEMPROXY } from './names.ts';
import { assertEveryServerUsed } from './spread.ts';

const REQUEST_WITHIN_MS = 5_000;

interface Connection extends CacheCommands {
  isClosed(): boolean;
  close(): void;
}

/** The data model `cache`, for clients that know only the proxy. They do not retry. */
export const proxiedCache = (backend: Backend): DataModel => ({
  misses: missedServers,
  prepare: async (machines, settings) => {
    const proxy = machineNamed(machines, TWEMPROXY);
    await assertEveryServerUsed(proxy, await fetchEveryKey(proxy, backend, settings));
  },
  open: (machines, { clock, timeoutMs, settings }) =>
    openFailoverClient({
      clock,
      timeoutMs,
      backOffMs: 50,
      machines: [machineNamed(machines, TWEMPROXY)],
      connect: async (proxy, withinMs) =>
        sessionOn(await connectors[backend](proxy, withinMs), settings),
    }),
});

/** twemproxy's default hash, fnv1a_64, gives keys that differ only in their last digits to one server. */
const spreadKey = (settings: WorkloadSettings, number: number): string =>
  `${cacheKey(settings, number)}-${hash('sha256', String(number)).slice(0, 8)}`;

/** Returns the number of keys. */
async function fetchEveryKey(
  proxy: Host,
  backend: Backend,
  settings: WorkloadSettings,
): Promise<number> {
  const keys = Array.from({ length: Number(settings['keys']) }, (_, key) =>
    spreadKey(settings, key),
  );
  const connection = await connectors[backend](proxy, REQUEST_WITHIN_MS);
  try {
    for (const key of keys) {
      const found = await within(monotonicClock, REQUEST_WITHIN_MS, connection.get(key));
      if (found === 'late') throw new Error('no response');
    }
    return keys.length;
  } catch (cause) {
    throw new HarnessError(
      'PREPARE',
      `twemproxy does not serve its first requests: ${messageOf(cause)}`,
      {
        hint: `Its pool must name the servers as cache-1:${PORTS[backend]} and so on, and be one for ${backend}.`,
        cause,
      },
    );
  } finally {
    connection.close();
  }
}

/** After an error of the proxy, a server may still have stored the value. */
const sessionOn = (connection: Connection, settings: WorkloadSettings): Session => ({
  get broken() {
    return connection.isClosed();
  },
  destroy: () => connection.close(),
  execute: async (operation) => {
    try {
      const value = await cacheTask(operation, settings, spreadKey).run(connection);
      return { type: 'ok', machine: TWEMPROXY, ...(value !== undefined && { value }) };
    } catch (thrown) {
      const error = { code: 'PROXY_ERROR', message: messageOf(thrown) };
      return { type: 'info', machine: TWEMPROXY, error };
    }
  },
});

const connectors: Record<Backend, (proxy: Host, withinMs: number) => Promise<Connection>> = {
  memcached: async (proxy, withinMs) => {
    const lines = await connectLines(proxy, PORTS.proxy, withinMs);
    return {
      get: (key) => get(lines, key),
      set: (key, value) => set(lines, key, value),
      isClosed: () => lines.lost,
      close: () => lines.destroy(),
    };
  },
  redis: async ({ address }, connectTimeout) => {
    const redis = new Redis(PORTS.proxy, address, {
      connectTimeout,
      lazyConnect: true,
      retryStrategy: () => null,
      enableOfflineQueue: false,
      // twemproxy closes a connection that sends HELLO, INFO or CLIENT.
      protocol: 2,
      enableReadyCheck: false,
      disableClientInfo: true,
    });
    redis.on('error', () => 'the operation in flight reports it');
    await redis.connect();
    return {
      get: async (key) => (await redis.get(key)) ?? undefined,
      set: (key, value) => redis.set(key, value),
      isClosed: () => redis.status !== 'ready',
      close: () => redis.disconnect(),
    };
  },
};
