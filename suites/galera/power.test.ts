import { fails, passes, test } from '../support/scenario-test.ts';
import {
  galeraBlackStart,
  galeraFlush0AllKilled,
  galeraFlush0BlackStart,
  galeraFlush0PowerCut,
  galeraFlush2AllKilled,
  galeraFlush2BlackStart,
  galeraMajority,
} from './power.ts';

test(
  'without a majority the cluster serves nothing, loses nothing, and recovers by itself',
  passes(galeraMajority),
);

test(
  'after a full power cut, the cluster recovers by itself with every row',
  passes(galeraBlackStart),
);

test(
  'a cluster that flushes once a second loses acknowledged rows in a power cut',
  fails(galeraFlush0BlackStart, ['lost-writes']),
);

test(
  'a cluster that writes at each commit and flushes once a second also loses rows in a power cut',
  fails(galeraFlush2BlackStart, ['lost-writes']),
);

test(
  'a power cut of one node that flushes once a second loses nothing',
  passes(galeraFlush0PowerCut),
);

test(
  'processes that write once a second lose acknowledged rows when all are killed',
  fails(galeraFlush0AllKilled, ['lost-writes']),
);

test(
  'processes that write at each commit lose nothing when all are killed, even without a flush',
  passes(galeraFlush2AllKilled),
);
