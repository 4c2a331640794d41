import { memcachedHalfIll } from './night-memcached.ts';
import { passes, test } from './support/claims.ts';

test('no grey failure costs more than it lasts', passes(memcachedHalfIll));
