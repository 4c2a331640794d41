import { seconds } from '../../core/duration.ts';
import type { ProductPromise } from '../../core/promise.ts';
import { between, cuttingPower, killing, oneMachine, only } from '../../faults/moves.ts';
import { noPhantoms, noStaleReads } from '../../measures/expectations.ts';
import { cache } from '../../workloads/cache.ts';
import { memcached } from './index.ts';

/** The guarantees that its suites verify, and no others. */
export const memcachedPromise: ProductPromise = {
  usual: () => ({ topology: memcached(), workloads: [cache({ keys: 25 })] }),
  moves: [killing(only('memcached'), between(10, 15)), cuttingPower(oneMachine, between(10, 15))],
  expect: [noStaleReads, noPhantoms],
  timing: { steadyMs: seconds(2), stabilityMs: seconds(2) },
  atOnce: () => 1,
  without: [
    'partitions, and outages too short for every client to detect: clients then disagree on which host owns an entry',
  ],
};
