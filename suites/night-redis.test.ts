import { redisDiskFull, redisDiskReadOnly, redisHalfIll, redisLongStall } from './night-redis.ts';
import { fails, passes, test } from './support/claims.ts';

test('a stalled replica costs nothing, and no grey failure an element', passes(redisHalfIll));

test(
  'a primary whose disk stalls is replaced late, and wakes up as a second one',
  fails(redisLongStall, ['two-primaries']),
);

test('a primary whose disk is full is replaced like a dead one', passes(redisDiskFull));

test('and so is one whose disk goes read-only', passes(redisDiskReadOnly));
