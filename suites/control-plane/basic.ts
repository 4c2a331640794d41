import {
  type Assertion,
  afterRecovery,
  all,
  at,
  cache,
  chaos,
  controlPlane,
  type EdgeLoss,
  fixtureFolder,
  hashClient,
  kill,
  longestOutage,
  machine,
  milliseconds,
  ofFault,
  ofWorkload,
  partition,
  powerCycle,
  predictEdgeLoss,
  predictGaleraLoss,
  predictGaleraSilence,
  predictKeystoneSilence,
  predictMemcachedLoss,
  predictRabbitmqKill,
  predictRabbitmqSilence,
  predictRedisLoss,
  projects,
  queue,
  replace,
  requests,
  role,
  rto,
  seconds,
  service,
  set,
  tokens,
  twoPrimaries,
} from '../../lib/index.ts';
import { dataIntact } from '../support/assertions.ts';

/** Eighteen services are polled. Polling every 100 ms would take a tenth of two CPUs. */
const timing = {
  steadyMs: seconds(2),
  stabilityMs: seconds(3),
  recoverWithinMs: seconds(60),
  observeEveryMs: 250,
};

/**
 * The combined load on a control plane: 153 operations per second, at rates that line up. Keystone
 * gets few operations and few clients. A new project makes it recompute all role assignments, which
 * takes 200 ms on a slow CPU, and there are only two CPUs.
 */
const everything = [
  set({ name: 'database', ratePerSecond: 50 }),
  queue({ name: 'messages', ratePerSecond: 25, deadlineMs: seconds(2) }),
  set({ name: 'coordination', on: 'redis', ratePerSecond: 25 }),
  cache({ ratePerSecond: 25, clients: 3 }),
  requests({ name: 'web', ratePerSecond: 25, clients: 5 }),
  projects({ ratePerSecond: 1, clients: 1 }),
  tokens({ ratePerSecond: 2, clients: 2 }),
];

const edgeFolders = [fixtureFolder('edge'), fixtureFolder('control-plane')];

const loss = (what: EdgeLoss): number => predictEdgeLoss(what, { folders: edgeFolders }).maxMs;

/** The VRRP master goes silent. VRRP and HAProxy each detect that independently. */
const masterLossMs = loss('holder-silent');

/** The database is behind the load balancer, so the slower of the two counts. */
const database = Math.max(masterLossMs, predictGaleraSilence().maxMs);

/**
 * A cache client sends a request every 120 ms, and rarely skips one of three hosts eight times in a
 * row.
 */
const REQUEST_GAP_MS = milliseconds(1_000);

/**
 * The allowed downtime of each service when a controller goes silent, predicted from its
 * configuration.
 */
const predicted = {
  database,
  messages: predictRabbitmqSilence().maxMs,
  coordination: predictRedisLoss().maxMs,
  cache: predictMemcachedLoss(hashClient, { host: 'silent', askedEveryMs: REQUEST_GAP_MS }).maxMs,
  web: masterLossMs,
};

/** The allowed downtime for logins. The hardened profile gives Keystone's queries a timeout. */
const logins = predictKeystoneSilence({ databaseMs: database, addressMs: masterLossMs }, [
  fixtureFolder('keystone'),
  fixtureFolder('profiles/hardened/keystone'),
]).maxMs;

/** Asserts that each service recovers within its limit, from a controller's loss and from its return. */
const inTime = (
  limits: Readonly<Record<string, number>>,
  measure = rto.all,
): readonly Assertion[] =>
  Object.entries(limits).map(([name, maxMs]) => ofWorkload(name, measure.atMost(maxMs)));

/**
 * Cuts the power of the controller that has the virtual IPs, the database writer and the leaders.
 */
export const controlPlanePower = chaos('control-plane-power', {
  title: 'The controller that owns the virtual IPs of a control plane loses power for 20 s',
  topology: controlPlane({ profile: 'hardened' }),
  workloads: everything,
  schedule: [at(0, powerCycle({ offFor: seconds(20) }), role('primary', { of: 'edge' }))],
  expect: [
    ...inTime({ ...predicted, projects: logins, tokens: logins }),
    ...dataIntact,
    twoPrimaries.never,
  ],
  timing,
});

const { cache: firstLossOfCache, ...ofEachController } = predicted;

/**
 * Each controller fails in turn, after the previous one has recovered. Cache clients skip a lost
 * host for a minute (dead_timeout), so by the third loss they have no host left.
 */
export const controlPlaneRolling = chaos('control-plane-rolling', {
  title: 'Each controller of a control plane loses power for 8 s, one after another',
  topology: controlPlane({ profile: 'hardened' }),
  workloads: everything,
  schedule: [1, 2, 3].map((number) =>
    afterRecovery(powerCycle({ offFor: seconds(8) }), machine(number)),
  ),
  expect: [
    ...inTime(ofEachController, longestOutage),
    ofFault(1, ofWorkload('cache', longestOutage.atMost(firstLossOfCache))),
    ...dataIntact,
    twoPrimaries.never,
  ],
  timing,
});

/** RabbitMQ has no workload here, so only Blackstart's own probes use it. */
export const controlPlaneReplace = chaos('control-plane-replace', {
  title: 'A controller of a control plane is replaced by a machine with an empty disk',
  topology: controlPlane({ profile: 'hardened' }),
  workloads: everything.slice(0, 1),
  schedule: [at(0, replace({ offFor: seconds(8) }), machine(3))],
  expect: [...inTime({ database }, longestOutage), ...dataIntact, twoPrimaries.never],
  timing,
});

const killed = (name: string, of: string) => service(name, role('primary', { of }));

/** Longer than the predicted eviction. A node that returns during it makes the others agree again. */
const databaseDies = kill({ downFor: predictGaleraLoss().maxMs + timing.stabilityMs });

/**
 * Kills one process at a time, on the node where it matters most. keepalived is left out: when it
 * is killed, its virtual IP stays configured, which causes split brain (see edge-kill).
 */
export const controlPlaneKills = chaos('control-plane-kills', {
  title: 'Each service of a control plane is killed in turn on its active node',
  topology: controlPlane({ profile: 'hardened' }),
  workloads: everything,
  schedule: [
    at(0, databaseDies, service('mariadb', role('primary', { of: 'edge' }))),
    afterRecovery(kill({ downFor: seconds(7) }), killed('rabbitmq', 'rabbitmq')),
    afterRecovery(kill({ downFor: seconds(12) }), killed('redis', 'redis')),
    afterRecovery(kill({ downFor: seconds(4) }), killed('haproxy', 'edge')),
    afterRecovery(kill({ downFor: seconds(4) }), killed('nginx', 'edge')),
  ],
  expect: [
    ofFault(
      1,
      ofWorkload(
        'database',
        rto.all.atMost(Math.max(loss('backend-killed'), predictGaleraLoss().maxMs)),
      ),
    ),
    ofFault(2, ofWorkload('messages', rto.all.atMost(predictRabbitmqKill().maxMs))),
    ofFault(3, ofWorkload('coordination', rto.all.atMost(predictRedisLoss().maxMs))),
    ofFault(4, ofWorkload('web', rto.all.atMost(loss('haproxy-killed')))),
    ofFault(5, ofWorkload('web', rto.all.atMost(loss('backend-killed')))),
    ...dataIntact,
    twoPrimaries.never,
  ],
  timing,
});

/**
 * Expected to fail, by split brain only. An isolated controller has no quorum in the database or
 * the broker, but takes both virtual IPs, because VRRP has no quorum.
 */
export const controlPlaneIsolated = chaos('control-plane-isolated', {
  title:
    'A controller of a control plane is partitioned from its peers, but not from clients, for 15 s',
  topology: controlPlane({ profile: 'hardened' }),
  workloads: everything,
  schedule: [at(0, partition({ lasts: seconds(15) }), machine(3))],
  expect: [...dataIntact, twoPrimaries.never],
  timing,
});

/**
 * The opposite case: clients cannot reach the VRRP master, but its peers can. The virtual IPs do
 * not move.
 */
export const controlPlaneUnreachable = chaos('control-plane-unreachable', {
  title:
    'Clients, but not peers, are partitioned from the controller that owns the virtual IPs for 15 s',
  topology: controlPlane({ profile: 'hardened' }),
  workloads: everything,
  schedule: [
    at(
      0,
      partition({ lasts: seconds(15), shape: 'custom', cuts: 'clients <> controller-1' }),
      machine(1),
    ),
  ],
  expect: [...dataIntact, twoPrimaries.never],
  timing,
});

/**
 * Expected to fail. The network between the controllers fails, and each takes the virtual IPs,
 * because VRRP has no quorum. Redis and the mirrored queue may lose writes too, as
 * docs/reference/known-defects.md explains.
 */
export const controlPlaneManagement = chaos('control-plane-management', {
  title:
    'All controllers of a control plane are partitioned from each other for 30 s, but not from clients',
  topology: controlPlane({ profile: 'hardened' }),
  workloads: everything,
  schedule: [at(0, partition({ lasts: seconds(30), shape: 'apart' }), all({ of: 'edge' }))],
  expect: [...dataIntact, twoPrimaries.never],
  timing,
});

/**
 * After all cache hosts were dead, clients do not retry for a minute (pymemcache's dead_timeout).
 * The cache workload would only make the run longer.
 */
const withoutCache = everything.filter(({ vocabulary: dataModel }) => dataModel !== 'cache');

/** The time of the second power cut. The database accepts writes 20 to 45 s after the first, on two cores. */
const AGAIN_AFTER_MS = seconds(60);

/**
 * The last controller, which has the Redis primary, returns well before two sentinels have missed
 * it for 5 s. With a 4 s interval it would return just as they replace it, and the result would be
 * random. See docs/reference/known-defects.md#sentinel-replaces-a-primary-that-has-just-returned.
 */
const fullPowerCut = [
  powerCycle({ offFor: seconds(5), backEveryMs: seconds(2), backIn: 'reverse' }),
  all({ of: 'edge' }),
] as const;

/**
 * Black start: all controllers lose power at once, and return one after another. No acknowledged
 * write is lost. The downtime of each service is reported, but cannot be predicted from the
 * configuration.
 */
export const controlPlaneBlackStart = chaos('control-plane-black-start', {
  title:
    'All controllers of a control plane lose power at once, and come back one by one in reverse order',
  topology: controlPlane({ profile: 'hardened' }),
  workloads: withoutCache,
  schedule: [at(0, ...fullPowerCut)],
  expect: dataIntact,
  timing,
});

/** The Redis primary returns before two sentinels do, so they never replace it, however slow the host is. */
export const powerCutBackInOrder = at(
  0,
  powerCycle({ offFor: seconds(5), backEveryMs: seconds(2) }),
  all({ of: 'edge' }),
);

/** For the gate: the faults that can be repeated on one control plane, with their limits. */
export const repeatable = {
  schedule: [
    ...controlPlanePower.schedule,
    afterRecovery(kill({ downFor: seconds(6) }), killed('haproxy', 'edge')),
    afterRecovery(powerCutBackInOrder.fault, powerCutBackInOrder.target),
  ],
  expect: [
    ...inTime({ database, web: masterLossMs }).map((limit) => ofFault(1, limit)),
    ...inTime({ web: loss('haproxy-killed') }).map((limit) => ofFault(2, limit)),
    ...dataIntact,
  ],
};

/**
 * Expected to fail: acknowledged rows are lost. The black start with Kolla-Ansible's configuration
 * and a database that flushes once a second. The power is cut twice, because a node that has just
 * flushed would save all rows. The second cut has a fixed time, because Redis may not have
 * recovered by then.
 */
export const controlPlaneKollaBlackStart = chaos('control-plane-kolla-black-start', {
  ...controlPlaneBlackStart,
  title:
    'All controllers of a Kolla-Ansible control plane that flushes once a second lose power at once, twice',
  topology: controlPlane({
    profile: 'kolla',
    overlays: { galera: [fixtureFolder('variants/galera-flush-0')] },
  }),
  schedule: [at(0, ...fullPowerCut), at(AGAIN_AFTER_MS, ...fullPowerCut)],
  // A high rate, so that some write has been acknowledged since the last flush of any node.
  workloads: [...withoutCache.slice(1), set({ name: 'database', ratePerSecond: 200 })],
  // Its Redis never recovers. Everything else recovers about 10 s after the last controller.
  timing: { ...timing, recoverWithinMs: seconds(30) },
});

/** Expected to fail. This release flushes its database once a second, and RabbitMQ never flushes a stream. */
export const controlPlaneKolla2026BlackStart = chaos('control-plane-kolla-2026-black-start', {
  ...controlPlaneKollaBlackStart,
  title: 'All controllers of a Kolla-Ansible 2026.1 control plane lose power at once',
  schedule: [powerCutBackInOrder],
  topology: controlPlane({ profile: 'kolla-2026.1' }),
  workloads: [
    ...withoutCache,
    set({ name: 'stream', on: 'rabbitmq', ratePerSecond: 25, deadlineMs: seconds(2) }),
  ],
});
