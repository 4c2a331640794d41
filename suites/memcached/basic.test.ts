import { expect } from 'vitest';
import { fails, firstValue, passes, test } from '../support/scenario-test.ts';
import {
  memcachedKeepsDeadHosts,
  memcachedLosses,
  memcachedNone,
  memcachedReturns,
} from './basic.ts';

test(
  'a lost memcached causes cache misses, and at most the predicted stall',
  passes(memcachedLosses),
  (report) => expect(firstValue(report, 'cache-misses')).toBeGreaterThan(0),
);

test(
  'clients that keep a dead host stall for as long as it is down',
  fails(memcachedKeepsDeadHosts, ['rto.all']),
  (report) => expect(firstValue(report, 'rto.all')).toBeGreaterThan(5_000),
);

test(
  'a memcached that was partitioned serves stale entries when its clients use it again',
  fails(memcachedReturns, ['stale-reads']),
  (report) => expect(firstValue(report, 'stale-reads')).toBeGreaterThan(0),
);

test('without a fault, there is no downtime, cache miss or stale read', passes(memcachedNone));
