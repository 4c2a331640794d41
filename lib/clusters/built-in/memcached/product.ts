import { z } from 'zod';
import { seconds } from '../../../core/text/duration.ts';
import { between, cuttingPower, killing, oneMachine, only } from '../../../faults/moves.ts';
import { noStaleReads } from '../../../judge/measures/assertions.ts';
import type { Product } from '../../../model/product/product.ts';
import type { Recovery } from '../../../model/product/recovery.ts';
import type { ProductPromise } from '../../../model/product/survival-promise.ts';
import { cache } from '../../../workloads/cache.ts';
import { memcachedEffective } from './config/effective.ts';
import { memcachedFiles } from './config/files.ts';
import { MEMCACHED } from './names.ts';
import { predictMemcachedLoss } from './predict.ts';
import { memcached } from './topology.ts';

/** The guarantees that its suites verify, and no others. */
const memcachedPromise: ProductPromise = {
  usual: () => ({ topology: memcached(), workloads: [cache({ keys: 25 })] }),
  moves: [killing(only('memcached'), between(10, 15)), cuttingPower(oneMachine, between(10, 15))],
  expect: [noStaleReads],
  timing: { steadyMs: seconds(2), stabilityMs: seconds(2) },
  atOnce: () => 1,
  without: [
    'partitions, and outages too short for every client to detect: clients then disagree on which host owns an entry',
  ],
};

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
const memcachedRecovery: Recovery = {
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

export const memcachedProduct: Product = {
  name: MEMCACHED,
  topology: memcached,
  usualMs: { cluster: 25_000, rejoin: 1_000 },
  files: memcachedFiles,
  effective: memcachedEffective,
  recovery: memcachedRecovery,
  promise: memcachedPromise,
};
