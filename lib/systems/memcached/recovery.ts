import { z } from 'zod';
import type { Recovery } from '../../core/recovery.ts';
import { MEMCACHED } from './port.ts';
import { predictMemcachedLoss } from './prediction.ts';

const removing = z.object({
  hashing: z.literal('removes-dead-hosts'),
  retryAttempts: z.number(),
  retryTimeoutMs: z.number(),
  socketTimeoutMs: z.number(),
});

/** A client seldom asks so often in a row past one of three hosts. */
const REQUESTS_APART = 8;

/** Servers know nothing of each other: each client gives a host up by itself, and logs nothing. */
export const memcachedRecovery: Recovery = {
  ways: [],
  timers: [],
  ofClients: ({ how, service = MEMCACHED }, { settings }, { lanes, ratePerSecond }) => {
    const own = Object.keys(removing.shape).map((name) => [
      name,
      settings[`${MEMCACHED} ${name}`] ?? settings[name],
    ]);
    const { data: client } = removing.safeParse(Object.fromEntries(own));
    if (client === undefined || service !== MEMCACHED) return undefined;
    const askedEveryMs = (REQUESTS_APART * lanes * 1_000) / ratePerSecond;
    return predictMemcachedLoss(client, { host: how === 'silent' ? how : 'refuses', askedEveryMs });
  },
};
