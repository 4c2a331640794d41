import {
  all,
  at,
  bank,
  cache,
  ceph,
  chaos,
  type EdgeLoss,
  edge,
  fixtureFolder,
  galera,
  hashClient,
  kill,
  longestOutage,
  machine,
  memcached,
  milliseconds,
  noBankErrors,
  none,
  noPhantoms,
  noStaleReads,
  objects,
  ofFault,
  partition,
  pause,
  powerCycle,
  predictCephLoss,
  predictEdgeLoss,
  predictGaleraSilence,
  predictMemcachedLoss,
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
  twoPrimaries,
} from '../../lib/index.ts';
import { dataIntact } from '../support/assertions.ts';
import { load, messages, messagesIntact } from '../support/rabbitmq.ts';

// Scenarios for fixtures/mutations, fixtures/slow-changes and `gate --scenario`. Each has one fault,
// so that a gate finishes quickly, and asserts what the configuration predicts. No test suite runs
// them.

const timing = { steadyMs: seconds(2), stabilityMs: seconds(2) };
const untilServed = { until: 'served' } as const;

const failover = predictRedisLoss();
/** Longer than Sentinel may take, so a group that waits for the primary to return fails. */
const replaced = { downFor: failover.maxMs + seconds(2) };
const inRedis = [set({ on: 'redis' })];

export const redisPrimaryKilled = chaos('redis-primary-killed', {
  title: 'The primary of a Redis group is killed',
  topology: redisSentinel({ rejoin: 'ask-sentinels' }),
  workloads: inRedis,
  schedule: [at(seconds(1), kill(replaced), service('redis', role('primary')))],
  expect: [rto.all.atMost(failover.maxMs), ...dataIntact],
  timing,
});

/** A sentinel dies with the machine, so the remaining sentinels must be enough. */
export const redisMachineKilled = chaos('redis-machine-killed', {
  ...redisPrimaryKilled,
  title: 'The primary of a Redis group is killed together with its sentinel',
  schedule: [at(seconds(1), kill(replaced), machine(1), untilServed)],
});

const hardened = { overlays: [fixtureFolder('profiles/hardened/redis')] };
const lossWindow = predictRedisLossWindow(hardened);

export const redisCutOff = chaos('redis-cut-off', {
  title: 'A Redis primary that requires a replica is partitioned together with all clients',
  topology: redisSentinel(hardened),
  workloads: inRedis,
  schedule: [
    at(
      seconds(1),
      partition({ lasts: lossWindow.maxMs + seconds(3), clients: 'with-targets' }),
      role('primary'),
    ),
  ],
  expect: [rpo.atMost(lossWindow.maxMs), noPhantoms],
  timing,
});

export const redisAllPower = chaos('redis-all-power', {
  title: 'All machines of a Redis group that flushes every write lose power at once',
  topology: redisSentinel({ ...hardened, clients: 'direct' }),
  workloads: [set({ on: 'redis', ratePerSecond: 300 })],
  schedule: [at(seconds(1), powerCycle({ offFor: seconds(2) }), all())],
  expect: dataIntact,
  timing,
});

/** Asserts that every client recovers within the time predicted for this kind of loss. */
const within = (loss: EdgeLoss) => rto.all.atMost(predictEdgeLoss(loss).maxMs);
const throughEdge = { topology: edge({ preempt: false }), workloads: [requests()], timing };

export const edgeNginxKilled = chaos('edge-nginx-killed', {
  ...throughEdge,
  title: 'A backend of a load balancer is killed for 6 s',
  schedule: [at(0, kill({ downFor: seconds(6) }), service('nginx', machine(3)), untilServed)],
  expect: [within('backend-killed'), twoPrimaries.never],
});

/** A refused request is redispatched at once, so only a hung server depends on health checks. */
export const edgeNginxHangs = chaos('edge-nginx-hangs', {
  ...throughEdge,
  title: 'A backend of a load balancer hangs for 9 s',
  schedule: [at(0, pause({ lasts: seconds(9) }), service('nginx', machine(3)), untilServed)],
  expect: [within('backend-hangs'), twoPrimaries.never],
});

export const edgeHaproxyKilled = chaos('edge-haproxy-killed', {
  ...throughEdge,
  title: 'HAProxy on the VRRP master is killed for 6 s',
  schedule: [
    at(0, kill({ downFor: seconds(6) }), service('haproxy', role('primary')), untilServed),
  ],
  expect: [within('haproxy-killed'), twoPrimaries.never],
});

export const edgeMasterPower = chaos('edge-holder-power', {
  ...throughEdge,
  title: 'The VRRP master loses power for 8 s',
  schedule: [at(0, powerCycle({ offFor: seconds(8) }), role('primary'))],
  expect: [within('holder-silent'), twoPrimaries.never],
});

const inGalera = [set({ ratePerSecond: 100 })];
const silentNode = predictGaleraSilence();

export const galeraNodePower = chaos('galera-node-power', {
  title: 'A Galera machine loses power for 15 s',
  topology: galera({ nodes: 3 }),
  workloads: inGalera,
  schedule: [at(seconds(1), powerCycle({ offFor: seconds(15) }), machine(1))],
  expect: [rto.all.atMost(silentNode.maxMs), ...dataIntact, twoPrimaries.never],
  timing,
});

export const galeraCutOff = chaos('galera-cut-off', {
  title: 'A Galera node is partitioned from its peers, but not from clients, for 12 s',
  topology: galera({ nodes: 3 }),
  workloads: inGalera,
  schedule: [at(seconds(1), partition({ lasts: seconds(12) }), machine(1))],
  expect: [...dataIntact, twoPrimaries.never],
  timing,
});

/** A high rate, so that some write has always been acknowledged since the last flush. */
export const galeraAllPower = chaos('galera-all-power', {
  title: 'All Galera machines lose power at once, under a high write load',
  topology: galera({ nodes: 3 }),
  workloads: [set({ ratePerSecond: 300 })],
  schedule: [at(seconds(1), powerCycle({ offFor: seconds(5) }), all())],
  expect: dataIntact,
  timing,
});

/**
 * Clients contend for a few accounts, and pause between reading and writing. The rate is what the
 * locks allow.
 */
export const galeraTransfers = chaos('galera-transfers', {
  title: 'A Galera cluster runs bank transfers between a few accounts, without a fault',
  topology: galera({ nodes: 3 }),
  workloads: [bank({ ratePerSecond: 40, clients: 12, accounts: 4, thinkMs: 20 })],
  schedule: [at(seconds(1), none({ lasts: seconds(5) }), machine(1))],
  expect: [noBankErrors],
});

const silentLeader = predictRabbitmqSilence();

export const rabbitmqLeaderPower = chaos('rabbitmq-leader-power', {
  title: 'The leader of a mirrored queue loses power',
  topology: rabbitmq(),
  workloads: [messages],
  schedule: [
    at(seconds(1), powerCycle({ offFor: silentLeader.maxMs + seconds(1) }), role('primary')),
  ],
  expect: [rto.all.atMost(silentLeader.maxMs), ...messagesIntact],
  timing,
});

/**
 * Publishers that wait for a confirm stay on their side of a partition. See
 * suites/rabbitmq/partitions.ts.
 */
export const rabbitmqCutOff = chaos('rabbitmq-cut-off', {
  title: 'The leader of a mirrored queue is partitioned for 18 s',
  topology: rabbitmq(),
  workloads: [queue({ ...load, receiveEvery: 1_000, timeoutMs: seconds(14) })],
  schedule: [at(seconds(1), partition({ lasts: seconds(18) }), role('primary'))],
  expect: messagesIntact,
  // A split cluster stays split. This is long enough to see that, and for a healed cluster to
  // recover.
  timing: { ...timing, recoverWithinMs: seconds(30) },
});

const inCeph = [objects({ ratePerSecond: 50 })];

export const cephOsdKilled = chaos('ceph-osd-killed', {
  title: 'An OSD of a Ceph cluster is killed for 8 s',
  topology: ceph(),
  workloads: inCeph,
  schedule: [at(0, kill({ downFor: seconds(8) }), service('osd', role('replica')))],
  expect: [ofFault(1, longestOutage.atMost(predictCephLoss('osd-killed').maxMs)), ...dataIntact],
});

export const cephOsdHangs = chaos('ceph-osd-hangs', {
  title: 'An OSD of a Ceph cluster hangs for 20 s',
  topology: ceph(),
  workloads: inCeph,
  schedule: [at(0, pause({ lasts: seconds(20) }), service('osd', role('replica')))],
  expect: [rto.all.atMost(predictCephLoss('machine-silent').maxMs), ...dataIntact],
});

export const cephLeaderKilled = chaos('ceph-leader-killed', {
  title: 'The machine of a Ceph cluster’s leading monitor is killed for 20 s',
  topology: ceph(),
  workloads: inCeph,
  schedule: [at(0, kill({ downFor: seconds(20) }), role('primary'))],
  expect: [rto.all.atMost(predictCephLoss('machine-killed').maxMs), ...dataIntact],
});

const KEYS = 25;
/**
 * A client sends a request every 60 ms, and never skips one of three hosts more than seven times in
 * a row.
 */
const requestGap = { askedEveryMs: milliseconds(500) };
const silentHost = predictMemcachedLoss(hashClient, { host: 'silent', ...requestGap });

export const memcachedHostPower = chaos('memcached-host-power', {
  title: 'One of three memcached machines loses power until every client has marked it dead',
  topology: memcached(),
  workloads: [cache({ keys: KEYS })],
  schedule: [at(seconds(1), powerCycle({ offFor: silentHost.maxMs + seconds(4) }), machine(1))],
  expect: [rto.all.atMost(silentHost.maxMs), noStaleReads, noPhantoms],
  timing,
});

/**
 * Long enough for a client that restores hosts quickly to read entries that it has since updated
 * elsewhere.
 */
export const memcachedHostCutOff = chaos('memcached-host-cut-off', {
  title: 'One of three memcached servers is isolated for 8 s, and is back for 12 s',
  topology: memcached(),
  workloads: [cache({ keys: KEYS })],
  schedule: [
    at(seconds(1), partition({ lasts: seconds(8), clients: 'with-others' }), machine(1)),
    at(seconds(20), none({ lasts: seconds(1) }), machine(1)),
  ],
  expect: [noStaleReads, noPhantoms],
  timing,
});
