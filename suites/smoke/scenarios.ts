import {
  after,
  afterRecovery,
  at,
  ceph,
  chaos,
  edge,
  fixtureFolder,
  galera,
  type Host,
  kill,
  nothingLost,
  objects,
  ofFault,
  ofSystem,
  ofWorkload,
  partition,
  powerCycle,
  predictCephLoss,
  predictEdgeLoss,
  predictGaleraLoss,
  predictGaleraSilence,
  predictRabbitmqKill,
  predictRabbitmqSilence,
  predictRedisLoss,
  rabbitmq,
  redisSentinel,
  requests,
  role,
  rpo,
  rto,
  seconds,
  service,
  set,
  together,
  twoPrimaries,
} from '../../lib/index.ts';
import { messages, timing } from '../support/rabbitmq.ts';

// The scenarios of `npm test`. Each fault lasts longer than its RTO limit, so a cluster that
// only waits for the node to return fails.

const beyond = (limitMs: number): number => limitMs + seconds(1);
const noDataLoss = [rpo.atMost(0), nothingLost];
const primary = role('primary');

const galeraKilledMs = predictGaleraLoss().maxMs;
const galeraSilentMs = predictGaleraSilence().maxMs;

export const smokeGalera = chaos('smoke-galera', {
  title: 'A Galera node is killed, one is partitioned, and one loses power',
  topology: galera({ nodes: 3 }),
  workloads: [set({ ratePerSecond: 50 })],
  schedule: [
    at(seconds(1), kill({ downFor: beyond(galeraKilledMs) }), primary),
    afterRecovery(partition({ lasts: beyond(galeraSilentMs) }), primary),
    afterRecovery(powerCycle({ offFor: beyond(galeraSilentMs) }), primary),
  ],
  expect: [
    ofFault(1, rto.all.atMost(galeraKilledMs)),
    ofFault(2, rto.all.atMost(galeraSilentMs)),
    ofFault(3, rto.all.atMost(galeraSilentMs)),
    ...noDataLoss,
    twoPrimaries.never,
  ],
  timing,
});

const rabbitmqKilledMs = predictRabbitmqKill().maxMs;
const rabbitmqSilentMs = predictRabbitmqSilence().maxMs;

export const smokeRabbitmq = chaos('smoke-rabbitmq', {
  title: 'The leader of a mirrored queue is killed, loses power, and is partitioned',
  topology: rabbitmq(),
  workloads: [messages],
  schedule: [
    at(seconds(1), kill({ downFor: beyond(rabbitmqKilledMs) }), primary),
    afterRecovery(powerCycle({ offFor: beyond(rabbitmqSilentMs) }), primary),
    afterRecovery(partition({ lasts: beyond(rabbitmqSilentMs) }), primary),
  ],
  expect: [
    ofFault(1, rto.all.atMost(rabbitmqKilledMs)),
    ofFault(2, rto.all.atMost(rabbitmqSilentMs)),
    ofFault(3, rto.all.atMost(rabbitmqSilentMs)),
    ...noDataLoss,
    twoPrimaries.never,
  ],
  timing,
});

const redisFailoverMs = predictRedisLoss().maxMs;

/** A partitioned Redis primary keeps its role, so there is no assertion on split brain. */
export const smokeRedis = chaos('smoke-redis', {
  title: 'The Redis primary is killed, loses power, and is partitioned from peers and clients',
  topology: redisSentinel({
    rejoin: 'ask-sentinels',
    overlays: [fixtureFolder('variants/redis-fsync-always')],
  }),
  workloads: [set({ on: 'redis', ratePerSecond: 50 })],
  schedule: [
    at(seconds(1), kill({ downFor: beyond(redisFailoverMs) }), service('redis', primary)),
    afterRecovery(powerCycle({ offFor: beyond(redisFailoverMs) }), primary),
    afterRecovery(partition({ lasts: beyond(redisFailoverMs), clients: 'with-others' }), primary),
  ],
  expect: [rto.all.atMost(redisFailoverMs), ...noDataLoss],
  timing,
});

export const edgeOverlays = ['database', 'reannounce'].map((name) =>
  fixtureFolder(`variants/edge-${name}`),
);
const edgeFolders = { folders: [fixtureFolder('edge'), ...edgeOverlays] };
const haproxyKilledMs = predictEdgeLoss('haproxy-killed', edgeFolders).maxMs;
const databaseProxyKilledMs = predictEdgeLoss('haproxy-killed', {
  ...edgeFolders,
  port: 3306,
}).maxMs;
const masterSilentMs = predictEdgeLoss('holder-silent', edgeFolders).maxMs;
/** A machine that goes silent takes its Galera node with it. */
const databaseSilentMs = Math.max(masterSilentMs, galeraSilentMs);
const vrrpMaster = role('primary', { of: 'edge' });

/** The virtual IP is address 200 of the run's /24. */
export const virtualIp = {
  name: 'virtual IP',
  address: ([first]: readonly Host[]): string => (first?.address ?? '').replace(/\d+$/, '200'),
};

/**
 * A load balancer stores nothing, so it balances a Galera cluster here: the writes through the
 * virtual IP give it an RPO. A partitioned VRRP master keeps the address, so only Galera must not split.
 */
export const smokeEdge = chaos('smoke-edge', {
  title: 'HAProxy is killed on the VRRP master; then the master loses power, and is partitioned',
  topology: together(
    { name: 'load-balancer', machine: 'edge' },
    galera({ clustercheck: 'yes', through: virtualIp }),
    after(['galera'], edge({ preempt: false, overlays: edgeOverlays })),
  ),
  workloads: [
    requests({ name: 'web', ratePerSecond: 50 }),
    set({ name: 'database', ratePerSecond: 50 }),
  ],
  schedule: [
    at(
      seconds(1),
      kill({ downFor: beyond(databaseProxyKilledMs) }),
      service('haproxy', vrrpMaster),
    ),
    afterRecovery(powerCycle({ offFor: beyond(databaseSilentMs) }), vrrpMaster),
    afterRecovery(
      partition({ lasts: beyond(databaseSilentMs), clients: 'with-others' }),
      vrrpMaster,
    ),
  ],
  expect: [
    ofFault(1, ofWorkload('web', rto.all.atMost(haproxyKilledMs))),
    ofFault(1, ofWorkload('database', rto.all.atMost(databaseProxyKilledMs))),
    ...[2, 3].flatMap((fault) => [
      ofFault(fault, ofWorkload('web', rto.all.atMost(masterSilentMs))),
      ofFault(fault, ofWorkload('database', rto.all.atMost(databaseSilentMs))),
    ]),
    ...noDataLoss,
    ofSystem('galera', twoPrimaries.never),
  ],
  timing,
});

const cephKilledMs = predictCephLoss('machine-killed').maxMs;
const cephSilentMs = predictCephLoss('machine-silent').maxMs;

export const smokeCeph = chaos('smoke-ceph', {
  title: 'A Ceph machine is killed, one is partitioned, and the monitors’ leader loses power',
  topology: ceph(),
  workloads: [objects({ ratePerSecond: 20 })],
  schedule: [
    at(0, kill({ downFor: beyond(cephKilledMs) }), primary),
    afterRecovery(partition({ lasts: beyond(cephSilentMs) }), role('replica')),
    afterRecovery(powerCycle({ offFor: beyond(cephSilentMs) }), primary),
  ],
  expect: [
    ofFault(1, rto.all.atMost(cephKilledMs)),
    ofFault(2, rto.all.atMost(cephSilentMs)),
    ofFault(3, rto.all.atMost(cephSilentMs)),
    ...noDataLoss,
    twoPrimaries.never,
  ],
});

/** Expected to fail: the old primary discards what it acknowledged during the partition. */
export const smokeRedisCutOff = chaos('smoke-redis-cut-off', {
  title: 'The Redis primary is partitioned from its peers together with its clients',
  topology: redisSentinel(),
  workloads: [set({ on: 'redis', ratePerSecond: 50 })],
  schedule: [at(seconds(1), partition({ lasts: seconds(13), clients: 'with-targets' }), primary)],
  expect: noDataLoss,
  timing,
});

/** Expected to fail: a server that never flushes loses power. */
export { ledgerPowerCut } from '../ledger/basic.ts';
