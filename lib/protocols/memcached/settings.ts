import { z } from 'zod';
import { duration } from '../../core/schema/duration.ts';

const shape = {
  hashing: z
    .enum(['removes-dead-hosts', 'keeps-dead-hosts'])
    .describe(
      'removes-dead-hosts: a host that fails too often is marked dead, its keys move to the others, and it is retried later. keeps-dead-hosts: requests keep going to it while it is down. Default: removes-dead-hosts.',
    ),
  retryAttempts: z
    .number()
    .describe(
      'How often a failed host is retried before it is marked dead. With 0, the first failure is enough. Default: 2.',
    ),
  retryTimeoutMs: duration.describe(
    'The time between retries. Meanwhile the host is skipped, and its keys have no cache. Default: 1 s.',
  ),
  deadTimeoutMs: duration.describe(
    'After this time, a dead host gets its keys back. Default: 60 s.',
  ),
  socketTimeoutMs: duration.describe(
    'The timeout for connecting and for a response. Default: 1 s.',
  ),
  allDead: z
    .enum(['asks-none', 'asks-all-again'])
    .exactOptional()
    .describe(
      'What happens if every host is dead. asks-none contacts no host until one has been dead for deadTimeoutMs. asks-all-again marks all hosts alive at once. Default: asks-none.',
    ),
};

const clientSchema = z.strictObject(shape);

/** How a client handles an unresponsive host. */
export type MemcachedClient = Readonly<z.output<typeof clientSchema>>;

/** The settings that differ from a known client. */
export const differences = z.strictObject({
  hashing: shape.hashing.exactOptional(),
  retryAttempts: shape.retryAttempts.exactOptional(),
  retryTimeoutMs: shape.retryTimeoutMs.exactOptional(),
  deadTimeoutMs: shape.deadTimeoutMs.exactOptional(),
  socketTimeoutMs: shape.socketTimeoutMs.exactOptional(),
  allDead: shape.allDead,
});

/** oslo.cache 3.x sets `memcache_socket_timeout` to 1.0 for every client. */
const SOCKET_TIMEOUT_MS = 1_000;

/**
 * pymemcache's HashClient with its defaults, which are also oslo.cache's
 * (`hashclient_retry_attempts`, `hashclient_retry_delay`, `dead_timeout`). HashClient itself has no
 * default socket timeout, and dogpile.cache.pymemcache sets none. A silent host would then block it
 * until the kernel gives up.
 */
export const hashClient: MemcachedClient = {
  hashing: 'removes-dead-hosts',
  retryAttempts: 2,
  retryTimeoutMs: 1_000,
  deadTimeoutMs: 60_000,
  socketTimeoutMs: SOCKET_TIMEOUT_MS,
};

/**
 * python-memcached as oslo_cache.memcache_pool configures it. The first failure marks a host dead
 * for `memcache_dead_retry` (300 s). If all hosts are dead, it marks them all alive again
 * (oslo_cache/_memcache_pool.py).
 */
export const memcachePool: MemcachedClient = {
  hashing: 'removes-dead-hosts',
  retryAttempts: 0,
  retryTimeoutMs: 0,
  deadTimeoutMs: 300_000,
  socketTimeoutMs: SOCKET_TIMEOUT_MS,
  allDead: 'asks-all-again',
};
