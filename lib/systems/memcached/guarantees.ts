import type { ProductPromise } from '../../core/product/survival-promise.ts';
import { seconds } from '../../core/text/duration.ts';
import { noPhantoms, noStaleReads } from '../../judge/measures/assertions.ts';
import { between, cuttingPower, killing, oneMachine, only } from '../../scenario/faults/moves.ts';
import { cache } from '../../scenario/workloads/cache.ts';
import { memcached } from './topology.ts';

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
