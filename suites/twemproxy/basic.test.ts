import { fails, passes, test } from '../support/scenario-test.ts';
import {
  twemproxyEjects,
  twemproxyKeeps,
  twemproxyRedisKeeps,
  twemproxyRedisReturns,
  twemproxyReturns,
} from './basic.ts';

test('a server that is ejected and returns empty costs a short outage', passes(twemproxyEjects));

test(
  'a server that is not ejected fails its keys while it is down',
  fails(twemproxyKeeps, ['rto.all']),
);

test('an ejected memcached returns with stale entries', fails(twemproxyReturns, ['stale-reads']));

test('a Redis that was never ejected has no stale entries', passes(twemproxyRedisKeeps));

test(
  'an ejected Redis loads stale entries from its disk',
  fails(twemproxyRedisReturns, ['stale-reads']),
);
