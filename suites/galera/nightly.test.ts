import { expect } from 'vitest';
import { foundAfter } from '../support/grey-failures.ts';
import { fails, passes, test } from '../support/scenario-test.ts';
import {
  galeraDiskFails,
  galeraDiskFull,
  galeraHalfIll,
  galeraLongStall,
  galeraStall,
  galeraStorm,
  galeraStormRefused,
} from './nightly.ts';

test(
  'a stalled disk on one node blocks every writer for as long as it lasts',
  passes(galeraStall),
  (report) => expect(foundAfter(report, 'rto.any', 1)).toBeGreaterThan(8_000),
);

test(
  'a CPU-starved node blocks every writer, and no grey failure loses a row',
  passes(galeraHalfIll),
  (report) => expect(foundAfter(report, 'rto.any', 4)).toBeGreaterThan(8_000),
);

test(
  'a node with a stalled disk is not evicted, and causes more downtime than a dead one',
  fails(galeraLongStall, ['rto.any']),
);

test(
  'a node whose disk was full stays out until it is restarted',
  fails(galeraDiskFull, ['rto.redundancy']),
);

test('a node whose disk or memory fails comes back with every row', passes(galeraDiskFails));

test('500 clients reconnect within the predicted recovery time', passes(galeraStorm));

test(
  '500 clients cannot reconnect if max_connections is too low for two nodes',
  fails(galeraStormRefused, ['rto.all']),
);
