import { expect } from 'vitest';
import {
  galeraDiskFails,
  galeraDiskFull,
  galeraHalfIll,
  galeraLongStall,
  galeraStall,
  galeraStorm,
  galeraStormRefused,
} from './night-galera.ts';
import { fails, passes, test } from './support/claims.ts';
import { foundAfter } from './support/half-ill.ts';

test(
  'a stalled disk of one node holds up every writer, for as long as it lasts',
  passes(galeraStall),
  (report) => expect(foundAfter(report, 'rto.any', 1)).toBeGreaterThan(8_000),
);

test(
  'so does a node without processor time; no grey failure costs a row',
  passes(galeraHalfIll),
  (report) => expect(foundAfter(report, 'rto.any', 4)).toBeGreaterThan(8_000),
);

test(
  'nobody evicts a node whose disk stalls: that costs more than its death',
  fails(galeraLongStall, ['rto.any']),
);

test(
  'a node whose disk was full stays out until it is restarted',
  fails(galeraDiskFull, ['rto.redundancy']),
);

test('a node whose disk or memory fails comes back with every row', passes(galeraDiskFails));

test('500 clients connect again within what the loss of a node costs', passes(galeraStorm));

test('unless max_connections is too low for two nodes', fails(galeraStormRefused, ['rto.all']));
