import { memcachedHalfIll } from './night-memcached.ts';
import { passes, test } from './support/claims.ts';

test('no grey failure causes more downtime than it lasts', passes(memcachedHalfIll));
