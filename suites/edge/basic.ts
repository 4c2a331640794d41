import {
  afterRecovery,
  all,
  at,
  availability,
  chaos,
  type EdgeLoss,
  edge,
  failedRequests,
  fixtureFolder,
  kill,
  machine,
  majority,
  noMisrouted,
  none,
  ofFault,
  one,
  partition,
  pause,
  powerCycle,
  predictEdgeLoss,
  requests,
  restart,
  role,
  rolling,
  rto,
  seconds,
  service,
  stop,
  twoPrimaries,
} from '../../lib/index.ts';

const variant = (name: string): string => fixtureFolder(`variants/edge-${name}`);
const timing = { steadyMs: seconds(1.5), stabilityMs: seconds(2) };

/** Asserts that every client recovers within the time predicted for this kind of loss. */
const within = (loss: EdgeLoss, folders?: readonly string[]) =>
  rto.all.atMost(predictEdgeLoss(loss, { folders }).maxMs);

/** Requests to each machine's own backend, bypassing HAProxy. */
const backends = requests({ name: 'backends', ratePerSecond: 30, clients: 3, to: 'each-backend' });

/** The control: without a fault there is no downtime, and each machine's own backend responds. */
export const edgeNone = chaos('edge-none', {
  title: 'A load balancer runs without a fault for 3 s',
  topology: edge(),
  workloads: [requests(), backends],
  schedule: [at(0, none({ lasts: seconds(3) }), role('primary'))],
  expect: [
    rto.any.atMost(0),
    rto.all.atMost(0),
    rto.redundancy.atMost(0),
    failedRequests.atMost(0),
    noMisrouted,
    twoPrimaries.never,
  ],
  timing,
});

/**
 * After each stop, power cut or hang, exactly one machine owns the virtual IP within the predicted
 * time.
 */
export const edgeLosses = chaos('edge-losses', {
  title: 'Parts of a load balancer are stopped, killed, paused and powered off, one after another',
  topology: edge({ preempt: false }),
  workloads: [requests()],
  schedule: [
    at(0, stop({ downFor: seconds(4) }), role('primary')),
    afterRecovery(powerCycle({ offFor: seconds(6) }), role('primary')),
    afterRecovery(kill({ downFor: seconds(4) }), service('haproxy', role('primary'))),
    afterRecovery(pause({ lasts: seconds(5) }), service('haproxy', role('primary'))),
    afterRecovery(kill({ downFor: seconds(4) }), service('nginx', one())),
    afterRecovery(powerCycle({ offFor: seconds(6) }), role('replica')),
  ],
  expect: [
    ofFault(1, within('holder-stopped')),
    ofFault(2, within('holder-silent')),
    ofFault(3, within('haproxy-killed')),
    ofFault(4, within('haproxy-frozen')),
    ofFault(5, within('backend-killed')),
    ofFault(6, within('backend-silent')),
    rto.redundancy.atMost(seconds(20)),
    twoPrimaries.never,
  ],
  timing,
});

/**
 * First, two partitions that VRRP survives: the master can send but not receive, and the backups
 * cannot reach each other (edge-1 is the master and the middle of the bridge). Then a majority
 * loses power, all lose power, and each machine restarts in turn. The cluster recovers by itself.
 */
export const edgeBlackStart = chaos('edge-black-start', {
  title:
    'A load balancer has two partitions that VRRP survives, a partial and a full power cut, and a rolling restart',
  topology: edge(),
  workloads: [requests()],
  schedule: [
    at(0, partition({ lasts: seconds(7), direction: 'in' }), role('primary')),
    afterRecovery(partition({ lasts: seconds(4), shape: 'bridge' }), all()),
    afterRecovery(powerCycle({ offFor: seconds(2) }), majority()),
    afterRecovery(powerCycle({ offFor: seconds(2) }), all()),
    afterRecovery(restart(), rolling(all())),
  ],
  expect: [
    ofFault(1, within('backend-silent')),
    ofFault(2, rto.all.atMost(0)),
    ofFault(3, rto.all.atMost(seconds(10))),
    ofFault(4, rto.all.atMost(seconds(15))),
    // Each restart follows the previous one before clients are stable, so their downtimes add up.
    ofFault(5, rto.all.atMost(seconds(8))),
    twoPrimaries.never,
  ],
  timing,
});

const layer4 = [fixtureFolder('edge'), variant('tcp')];

/** Layer 4 with preemption: recovery is no slower, and the virtual IP is never on two machines. */
export const edgeTcp = chaos('edge-tcp', {
  title: 'At layer 4, a backend is killed, then the VRRP master loses power and comes back',
  topology: edge({ balance: 'tcp' }),
  workloads: [requests()],
  schedule: [
    at(0, kill({ downFor: seconds(4) }), service('nginx', one())),
    afterRecovery(powerCycle({ offFor: seconds(6) }), role('primary')),
  ],
  expect: [
    ofFault(1, within('backend-killed', layer4)),
    ofFault(2, within('holder-silent', layer4)),
    twoPrimaries.never,
  ],
  timing,
});

/**
 * Clients that reach both masters have a second outage. The new one repeats its gratuitous ARP after
 * 5 s (garp_master_delay), and the old one takes them back up to 1.5 s later. The fault must outlast that.
 */
const betweenMasters = rto.all.atMost(predictEdgeLoss('holder-silent').maxMs + seconds(1.5));

/**
 * Expected to fail, by split brain only. Each of these partitions gives two VRRP masters. Clients
 * are still served within the predicted time, because the master that stays announces the address again.
 */
export const edgeSplitBrain = chaos('edge-split-brain', {
  title: 'The machines of a load balancer are partitioned from each other in four ways',
  topology: edge({ overlays: [variant('reannounce')] }),
  workloads: [requests()],
  schedule: [
    at(0, partition({ lasts: seconds(13) }), role('primary')),
    afterRecovery(partition({ lasts: seconds(7), clients: 'with-others' }), machine(1)),
    afterRecovery(partition({ lasts: seconds(7), clients: 'with-others' }), machine(3)),
    afterRecovery(partition({ lasts: seconds(13), direction: 'out' }), machine(1)),
  ],
  expect: [
    ofFault(1, betweenMasters),
    ofFault(2, within('holder-silent')),
    ofFault(3, within('backend-silent')),
    ofFault(4, betweenMasters),
    twoPrimaries.never,
  ],
  timing,
});

const classic = variant('vrrp2');

/**
 * Expected to fail. A killed or hung keepalived leaves the virtual IP configured. The next node
 * takes it too, which is split brain. A hang shorter than the VRRP timeout has no effect.
 */
export const edgeKill = chaos('edge-kill', {
  title:
    'With VRRP 2, the master’s processes are killed, then its keepalived hangs for 1 s and for 7 s',
  topology: edge({ overlays: [classic] }),
  workloads: [requests()],
  schedule: [
    at(0, kill({ downFor: seconds(7) }), role('primary')),
    afterRecovery(pause({ lasts: seconds(1) }), service('keepalived', machine(1))),
    afterRecovery(pause({ lasts: seconds(7) }), service('keepalived', machine(1))),
  ],
  expect: [
    ofFault(1, within('holder-killed', [fixtureFolder('edge'), classic])),
    ofFault(2, rto.all.atMost(0)),
    ofFault(3, within('holder-killed', [fixtureFolder('edge'), classic])),
    twoPrimaries.never,
  ],
  timing,
});

const naive = (name: 'checked' | 'unchecked') => ({
  topology: edge({ overlays: [variant(name)] }),
  workloads: [requests()],
  schedule: [at(0, kill({ downFor: seconds(6) }), service('nginx', machine(3)))],
  expect: [
    within('backend-killed', [fixtureFolder('edge'), variant('checked')]),
    availability.atLeast(80),
    noMisrouted,
  ],
  timing,
});

/** Expected to fail. Without `check`, a share of the requests fails while a backend is down. */
export const edgeUnchecked = chaos('edge-unchecked', {
  title: 'A backend is killed for 6 s, and HAProxy does not check its backends',
  ...naive('unchecked'),
});

/** With health checks, requests fail only until the checks mark the backend down. */
export const edgeChecked = chaos('edge-checked', {
  title: 'A backend is killed for 6 s, and HAProxy checks its backends',
  ...naive('checked'),
});
