import {
  galeraArbitrated,
  galeraCuts,
  galeraKill,
  galeraNone,
  galeraOneNode,
  galeraPair,
  galeraRolling,
  galeraTransactions,
} from './galera.ts';
import { fails, passes, test } from './support/claims.ts';

test(
  'a killed node costs at most its predicted recovery time, and no acknowledged row',
  passes(galeraKill),
);

test(
  'however one node goes away, it costs at most what is predicted, and no row',
  passes(galeraOneNode),
);

test(
  'however nodes are cut off from each other, one component serves, and loses no row',
  passes(galeraCuts),
);

test(
  'nodes that are restarted in turn lose no row, and are never two clusters',
  passes(galeraRolling),
);

test('an arbitrator lets two nodes outlive one of them', passes(galeraArbitrated));

test('two nodes without one do not', fails(galeraPair, ['rto.all']));

test('transactions keep their promises when a node dies', passes(galeraTransactions));

test('where nothing is broken, nothing is away and nothing is lost', passes(galeraNone));
