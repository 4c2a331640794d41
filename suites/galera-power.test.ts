import {
  galeraBlackStart,
  galeraFlush0AllKilled,
  galeraFlush0BlackStart,
  galeraFlush0PowerCut,
  galeraFlush2AllKilled,
  galeraFlush2BlackStart,
  galeraMajority,
} from './galera-power.ts';
import { fails, passes, test } from './support/claims.ts';

test(
  'a lost majority serves nothing, loses nothing, and comes back by itself',
  passes(galeraMajority),
);

test(
  'a cluster that loses power altogether comes back by itself, with every row',
  passes(galeraBlackStart),
);

test(
  'a cluster that flushes once a second loses acknowledged rows with its power',
  fails(galeraFlush0BlackStart, ['lost-writes']),
);

test(
  'a cluster that writes at once and flushes once a second loses them, too',
  fails(galeraFlush2BlackStart, ['lost-writes']),
);

test(
  'one node that flushes once a second loses nothing: the others have it',
  passes(galeraFlush0PowerCut),
);

test(
  'processes that write once a second lose acknowledged rows when all are killed',
  fails(galeraFlush0AllKilled, ['lost-writes']),
);

test(
  'processes that write at once lose nothing, however seldom that is flushed',
  passes(galeraFlush2AllKilled),
);
