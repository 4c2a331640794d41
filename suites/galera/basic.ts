import {
  afterRecovery,
  all,
  at,
  bank,
  chaos,
  galera,
  kill,
  listAppend,
  longestOutage,
  machine,
  noAnomalies,
  noBankErrors,
  none,
  ofFault,
  one,
  partition,
  pause,
  powerCycle,
  predictGaleraJoin,
  predictGaleraLoss,
  predictGaleraSilence,
  restart,
  role,
  rolling,
  rto,
  seconds,
  set,
  stop,
  twoPrimaries,
} from '../../lib/index.ts';
import { consistent } from '../support/assertions.ts';

const predicted = predictGaleraLoss();
const silent = predictGaleraSilence();
const joining = predictGaleraJoin();
/**
 * Longer than an eviction may take, so that a node that is never evicted cannot pass by returning.
 */
const DOWN_MS = seconds(15);

/** A killed node costs at most its predicted recovery time, and no acknowledged row. */
export const galeraKill = chaos('galera-kill', {
  title: 'A Galera node is killed and comes back after 15 s',
  topology: galera({ nodes: 3 }),
  workloads: [set({ ratePerSecond: 100 })],
  schedule: [at(seconds(1), kill({ downFor: DOWN_MS }), role('primary'))],
  expect: [
    rto.any.atMost(predicted.maxMs),
    rto.all.atMost(predicted.maxMs),
    rto.redundancy.atMost(seconds(30)),
    ...consistent,
  ],
});

/** A silent node is evicted after evs.suspect_timeout; before that the others wait for it. */
const SHORT_PAUSE_MS = seconds(2);

/** Every way to lose one node. A silent node causes about as much downtime as a killed one. */
export const galeraOneNode = chaos('galera-one-node', {
  title: 'One Galera node is stopped, paused, powered off and partitioned, one after another',
  topology: galera({ nodes: 3 }),
  workloads: [set({ ratePerSecond: 100 })],
  schedule: [
    at(seconds(1), stop({ downFor: seconds(5) }), one()),
    afterRecovery(pause({ lasts: SHORT_PAUSE_MS }), one()),
    afterRecovery(pause({ lasts: DOWN_MS }), one()),
    afterRecovery(powerCycle({ offFor: DOWN_MS }), role('primary')),
    afterRecovery(partition({ lasts: DOWN_MS }), one()),
    afterRecovery(partition({ lasts: DOWN_MS, clients: 'with-targets' }), one()),
  ],
  expect: [
    // A graceful leave causes no relevant downtime. The return costs the time of a join.
    ofFault(1, longestOutage.atMost(joining.maxMs)),
    ofFault(2, longestOutage.atMost(SHORT_PAUSE_MS + 1_000)),
    // A partitioned node still accepts clients, and keeps them waiting.
    ...[3, 4, 5].map((injection) => ofFault(injection, rto.all.atMost(silent.maxMs))),
    ...consistent,
  ],
});

/** Partial partitions: one primary component serves, and there are never two. */
export const galeraCuts = chaos('galera-cuts', {
  title: 'Galera nodes are partitioned into halves, as a bridge, and in one direction',
  topology: galera({ nodes: 3 }),
  workloads: [set({ ratePerSecond: 100 })],
  schedule: [
    at(seconds(1), partition({ lasts: DOWN_MS, shape: 'halves' }), all()),
    afterRecovery(partition({ lasts: seconds(12), shape: 'bridge' }), all()),
    afterRecovery(partition({ lasts: seconds(12), direction: 'in' }), role('serving')),
  ],
  expect: [ofFault(1, rto.all.atMost(predicted.maxMs)), ...consistent],
});

/** Maintenance: each node in turn, the next one when the last is back. */
export const galeraRolling = chaos('galera-rolling', {
  title: 'Every Galera node is restarted in turn',
  topology: galera({ nodes: 3 }),
  workloads: [set({ ratePerSecond: 100 })],
  schedule: [at(seconds(1), restart(), rolling(all()))],
  // The stall during a join has no limit here, because each restart starts while the previous one
  // settles.
  expect: consistent,
});

/** Two nodes with an arbitrator survive the loss of one node. */
export const galeraArbitrated = chaos('galera-arbitrated', {
  title: 'One of two Galera nodes with an arbitrator is killed for 15 s',
  topology: galera({ nodes: 2, arbitrators: 1 }),
  workloads: [set({ ratePerSecond: 100 })],
  schedule: [at(seconds(1), kill({ downFor: DOWN_MS }), machine(1))],
  expect: [rto.all.atMost(predicted.maxMs), ...consistent],
});

/** Expected to fail: two nodes without an arbitrator do not survive the loss of one. */
export const galeraPair = chaos('galera-pair', {
  ...galeraArbitrated,
  title: 'One of two Galera nodes without an arbitrator is killed for 15 s',
  topology: galera({ nodes: 2, arbitrators: 0 }),
});

/** Transfers that lock what they read, and transactions at read committed, under the loss of a node. */
export const galeraTransactions = chaos('galera-transactions', {
  title: 'A Galera node is killed during bank transfers and list-append transactions',
  topology: galera({ nodes: 3 }),
  workloads: [
    bank({ ratePerSecond: 50 }),
    listAppend({ ratePerSecond: 50, isolation: 'read-committed' }),
  ],
  schedule: [at(seconds(3), kill({ downFor: seconds(5) }), one())],
  expect: [noBankErrors, noAnomalies, twoPrimaries.never],
});

/** The control: without a fault, there is no downtime and nothing is lost. */
export const galeraNone = chaos('galera-none', {
  title: 'A Galera cluster runs without a fault for 5 s',
  topology: galera({ nodes: 3 }),
  workloads: [set({ ratePerSecond: 100 })],
  schedule: [at(seconds(1), none({ lasts: seconds(5) }), role('primary'))],
  expect: [rto.any.atMost(0), rto.all.atMost(0), rto.redundancy.atMost(0), ...consistent],
});
