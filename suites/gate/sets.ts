import {
  afterRecovery,
  all,
  ceph,
  cephNodes,
  chaos,
  type EdgeLoss,
  edge,
  fixtureFolder,
  galera,
  kill,
  machine,
  noPhantoms,
  nothingCorrupt,
  nothingDiverged,
  nothingLost,
  ofFault,
  one,
  partition,
  pause,
  powerCycle,
  predictCephLoss,
  predictEdgeLoss,
  predictGaleraLoss,
  predictGaleraSilence,
  predictRabbitmqKill,
  predictRabbitmqQuorumSilence,
  predictRabbitmqSilence,
  predictRedisLoss,
  predictRedisLossWindow,
  queue,
  rabbitmq,
  redisSentinel,
  requests,
  role,
  rpo,
  rto,
  seconds,
  service,
  set,
  stop,
  twoPrimaries,
} from '../../lib/index.ts';
import { cephCrash } from '../ceph/basic.ts';
import { controlPlanePower } from '../control-plane/basic.ts';
import { memcachedLosses } from '../memcached/basic.ts';
import { rabbitmq4Quorum } from '../rabbitmq/version-4.ts';
import { redisMinReplicas } from '../redis/basic.ts';
import { consistent } from '../support/assertions.ts';
import { stall } from '../support/grey-failures.ts';
import { load, messagesIntact } from '../support/rabbitmq.ts';
import { controlPlaneAllPower, controlPlaneFailovers } from './control-plane.ts';
import { messagingGate } from './messaging.ts';
import * as pacemakerGates from './pacemaker.ts';

// The faults of the default gate. A failover has a time limit, so the gate must show that it is no
// slower. Its duration depends on timers, which a configuration change can affect. A black start, a
// restart and a stalled disk have no limit, because their duration depends on the host. The gate
// reports their times, and checks that nothing is lost.

const timing = { steadyMs: seconds(2), stabilityMs: seconds(2) };
const untilServed = { until: 'served' } as const;

/** Limits for the first faults of a scenario, in their order. */
const failovers = (...predicted: readonly { readonly maxMs: number }[]) =>
  predicted.map(({ maxMs }, index) => ofFault(index + 1, rto.all.atMost(maxMs)));

export const galeraGate = chaos('galera-gate', {
  title:
    'A Galera node is killed, loses power and is partitioned; all lose power; one stops; one disk stalls',
  topology: galera({ nodes: 3 }),
  workloads: [set({ ratePerSecond: 100 })],
  schedule: [
    afterRecovery(kill({ downFor: seconds(15) }), role('primary'), untilServed),
    afterRecovery(powerCycle({ offFor: seconds(15) }), role('primary'), untilServed),
    afterRecovery(partition({ lasts: seconds(15) }), one(), untilServed),
    afterRecovery(powerCycle({ offFor: seconds(2) }), all()),
    afterRecovery(stop({ downFor: seconds(4) }), one()),
    afterRecovery(stall(6), machine(2)),
  ],
  expect: [
    ...failovers(predictGaleraLoss(), predictGaleraSilence(), predictGaleraSilence()),
    ...consistent,
  ],
  timing,
});

/** A client's timeout rounds the RTO up. At the usual 2 s, a failover of 7 s or 7.4 s costs 7 s or 10 s. */
const impatient = queue({ ...load, timeoutMs: seconds(1) });
const silentLeader = predictRabbitmqSilence();

export const rabbitmqGate = chaos('rabbitmq-gate', {
  title:
    'The leader of a mirrored queue is killed, loses power and is partitioned; all nodes lose power',
  topology: rabbitmq(),
  workloads: [impatient],
  schedule: [
    afterRecovery(kill({ downFor: seconds(2) }), role('primary'), untilServed),
    afterRecovery(
      powerCycle({ offFor: silentLeader.maxMs + seconds(1) }),
      role('primary'),
      untilServed,
    ),
    afterRecovery(partition({ lasts: seconds(16) }), role('primary')),
    afterRecovery(powerCycle({ offFor: seconds(2) }), all()),
  ],
  expect: [...failovers(predictRabbitmqKill(), silentLeader), ...messagesIntact],
  timing,
});

const elected = predictRabbitmqQuorumSilence(fixtureFolder('rabbitmq'));

export const rabbitmqQuorumGate = chaos('rabbitmq-quorum-gate', {
  title: 'The leader of a quorum queue loses power',
  topology: rabbitmq({ queue: 'quorum' }),
  workloads: [impatient],
  schedule: [
    afterRecovery(powerCycle({ offFor: elected.maxMs + seconds(1) }), role('primary'), untilServed),
  ],
  expect: [...failovers(elected), ...messagesIntact],
  timing,
});

const replaced = predictRedisLoss();
const downMs = replaced.maxMs + seconds(2);

export const redisGate = chaos('redis-gate', {
  title: 'The primary of a Redis group is killed, loses power and hangs; all machines lose power',
  topology: redisSentinel({
    rejoin: 'ask-sentinels',
    overlays: [fixtureFolder('variants/redis-fsync-always')],
  }),
  workloads: [set({ on: 'redis' })],
  schedule: [
    afterRecovery(kill({ downFor: downMs }), service('redis', role('primary')), untilServed),
    afterRecovery(powerCycle({ offFor: downMs }), role('primary'), untilServed),
    afterRecovery(pause({ lasts: downMs }), service('redis', role('primary')), untilServed),
    afterRecovery(powerCycle({ offFor: seconds(2) }), all()),
  ],
  expect: [...failovers(replaced, replaced, replaced), nothingLost, noPhantoms, nothingDiverged],
  timing,
});

const lossWindow = predictRedisLossWindow({
  overlays: [fixtureFolder('variants/redis-min-replicas')],
});

/** It flushes once a second, so that a change to `appendfsync always` has a scenario too. */
export const redisPartitionGate = chaos('redis-partition-gate', {
  ...redisMinReplicas,
  title: 'A Redis primary that requires a replica is partitioned together with all clients',
  schedule: redisMinReplicas.schedule.slice(-1),
  expect: [rpo.atMost(lossWindow.maxMs), noPhantoms, nothingDiverged],
});

const edgeLosses: readonly EdgeLoss[] = [
  'holder-silent',
  'haproxy-killed',
  'haproxy-frozen',
  'backend-hangs',
];

export const edgeGate = chaos('edge-gate', {
  title: 'The VRRP master loses power, HAProxy and nginx die and hang, all machines lose power',
  topology: edge({ preempt: false }),
  workloads: [requests()],
  schedule: [
    afterRecovery(powerCycle({ offFor: seconds(8) }), role('primary'), untilServed),
    afterRecovery(kill({ downFor: seconds(6) }), service('haproxy', role('primary')), untilServed),
    afterRecovery(pause({ lasts: seconds(8) }), service('haproxy', role('primary')), untilServed),
    afterRecovery(pause({ lasts: seconds(9) }), service('nginx', machine(3)), untilServed),
    afterRecovery(kill({ downFor: seconds(4) }), service('nginx', one())),
    afterRecovery(stop({ downFor: seconds(4) }), role('primary')),
    afterRecovery(powerCycle({ offFor: seconds(2) }), all()),
  ],
  expect: [...failovers(...edgeLosses.map((loss) => predictEdgeLoss(loss))), twoPrimaries.never],
  timing,
});

const silentHost = predictCephLoss('machine-silent');

export const cephGate = chaos('ceph-gate', {
  title: 'An OSD hangs, the leading monitor dies and loses power, an OSD is killed, all lose power',
  topology: ceph(),
  workloads: cephCrash.workloads,
  schedule: [
    afterRecovery(pause({ lasts: seconds(18) }), service('osd', role('replica')), untilServed),
    afterRecovery(kill({ downFor: seconds(14) }), role('primary'), untilServed),
    afterRecovery(powerCycle({ offFor: seconds(18) }), role('primary'), untilServed),
    afterRecovery(kill({ downFor: seconds(6) }), service('osd', role('replica'))),
    afterRecovery(powerCycle({ offFor: seconds(3) }), cephNodes()),
  ],
  expect: [
    ...failovers(silentHost, predictCephLoss('machine-killed'), silentHost),
    ...consistent,
    nothingCorrupt,
  ],
});

/** The scenarios that a change is compared on, by topology: `blackstart gate --topology galera`. */
export const gateSets = {
  galera: [galeraGate],
  rabbitmq: [rabbitmqGate, rabbitmqQuorumGate],
  'rabbitmq-4': [rabbitmq4Quorum],
  redis: [redisGate, redisPartitionGate],
  edge: [edgeGate],
  memcached: [memcachedLosses],
  messaging: [messagingGate],
  // Of these the gate takes those with as many nodes as the files list.
  pacemaker: Object.values(pacemakerGates),
  ceph: [cephGate],
  keystone: [controlPlanePower, controlPlaneAllPower],
  'control-plane': [controlPlaneFailovers],
};
