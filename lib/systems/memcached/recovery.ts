import { z } from 'zod';
import type { Recovery } from '../../core/product/recovery.ts';
import { MEMCACHED } from './names.ts';
import { predictMemcachedLoss } from './predict.ts';

const REMOVES = 'removes-dead-hosts';

const removing = z.object({
  hashing: z.literal(REMOVES),
  retryAttempts: z.number(),
  retryTimeoutMs: z.number(),
  socketTimeoutMs: z.number(),
});

/**
 * With three hosts, a client rarely sends this many requests in a row without using a given one.
 */
const REQUESTS_APART = 8;

/** Servers are independent. Each client marks a host dead by itself, and logs nothing. */
export const memcachedRecovery: Recovery = {
  paths: [],
  blockers: [
    {
      setting: 'client.hashing',
      what: 'removes-dead-hosts',
      risk: 'A host that was only partitioned serves stale entries when clients use it again. Flush it first.',
      source: 'https://pymemcache.readthedocs.io/en/latest/getting_started.html',
      holdsUp: () => true,
      fix: (_, { settings: { hashing } }) =>
        hashing === 'keeps-dead-hosts'
          ? { from: hashing, to: REMOVES, options: { client: { hashing: REMOVES } } }
          : undefined,
    },
  ],
  timers: [],
  ofClients: (
    { how, service = MEMCACHED },
    { settings },
    { lanes: clientCount, ratePerSecond },
  ) => {
    const own = Object.keys(removing.shape).map((name) => [
      name,
      settings[`${MEMCACHED} ${name}`] ?? settings[name],
    ]);
    const { data: client } = removing.safeParse(Object.fromEntries(own));
    if (client === undefined || service !== MEMCACHED) return undefined;
    const askedEveryMs = (REQUESTS_APART * clientCount * 1_000) / ratePerSecond;
    return predictMemcachedLoss(client, { host: how === 'silent' ? how : 'refuses', askedEveryMs });
  },
};
