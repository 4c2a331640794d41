import { fails, passes, test } from '../support/scenario-test.ts';
import {
  galeraArbitrated,
  galeraCuts,
  galeraKill,
  galeraNone,
  galeraOneNode,
  galeraPair,
  galeraRolling,
  galeraTransactions,
} from './basic.ts';

test(
  'a killed node costs at most its predicted recovery time, and no acknowledged row',
  passes(galeraKill),
);

test(
  'every way of losing one node causes at most the predicted downtime, and loses no row',
  passes(galeraOneNode),
);

test('in every partition, one primary component serves and no row is lost', passes(galeraCuts));

test('a rolling restart loses no row, and never causes split brain', passes(galeraRolling));

test('two nodes with an arbitrator survive the loss of one', passes(galeraArbitrated));

test(
  'two nodes without an arbitrator do not survive the loss of one',
  fails(galeraPair, ['rto.all']),
);

test('transactions keep their guarantees when a node dies', passes(galeraTransactions));

test('without a fault, there is no downtime and nothing is lost', passes(galeraNone));
