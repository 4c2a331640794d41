import {
  at,
  chaos,
  edge,
  fixtureFolder,
  machine,
  memorySqueeze,
  noMisrouted,
  none,
  ofBlow,
  powerCycle,
  predictEdgeLoss,
  requests,
  role,
  rto,
  seconds,
  service,
  stop,
  twoPrimaries,
} from '../lib/index.ts';
import { eachForItsTime, lossyLink, starved, timing, wrongClock } from './support/half-ill.ts';

const holder = role('primary');

const ills = eachForItsTime([
  [lossyLink, holder],
  [wrongClock, holder],
  [starved, service('nginx', machine(3))],
  [starved, service('haproxy', holder)],
  [memorySqueeze({ lasts: seconds(5), memoryMiB: 8 }), service('haproxy', holder)],
]);

export const edgeHalfIll = chaos('edge-half-ill', {
  ...ills,
  title:
    'The holder has a lossy link and a wrong clock; a backend and a proxy lack processor and memory',
  topology: edge({ preempt: false }),
  workloads: [requests({ ratePerSecond: 50 })],
  expect: [...ills.expect, ofBlow(2, rto.all.atMost(0)), noMisrouted, twoPrimaries.never],
});

export const edgeStorm = chaos('edge-storm', {
  title: 'The holder loses its power under 500 clients',
  topology: edge({ preempt: false }),
  workloads: [requests({ ratePerSecond: 500, lanes: 500 })],
  schedule: [at(0, powerCycle({ offFor: seconds(8) }), holder)],
  // Each client asks once a second, and finds out only then that it must connect again.
  expect: [rto.all.atMost(predictEdgeLoss('holder-silent').maxMs + seconds(1))],
  timing,
});

const pooled = { to: 'each-machine', lanes: 3, timeoutMs: seconds(30) } as const;

/** With tcp_retries2 = 3 a kernel gives up after 0.2 + 0.4 + 0.8 + 1.6 s: tcp(7). */
const GIVES_UP_MS = seconds(3);

const addressLeaves = {
  workloads: [requests({ ...pooled, ratePerSecond: 15 })],
  schedule: [at(0, stop({ downFor: seconds(3) }), service('keepalived', holder))],
  expect: [rto.all.atMost(predictEdgeLoss('holder-stopped').maxMs + GIVES_UP_MS)],
  timing,
};

const pool = (name: string) => ({
  preempt: false,
  overlays: [fixtureFolder(`variants/edge-${name}`)],
});

/** Ground truth: no packet of a connection from an address that has gone is ever answered. It must be red. */
export const edgeVirtualSource = chaos('edge-virtual-source', {
  ...addressLeaves,
  title: 'The address leaves a machine whose own client is connected to it, and from it',
  topology: edge(pool('pool')),
});

export const edgeFewRetries = chaos('edge-few-retries', {
  ...addressLeaves,
  title:
    'The address leaves a machine whose own client is connected from it, with tcp_retries2 = 3',
  topology: edge({ ...pool('pool'), tcpRetries2: 3 }),
});

export const edgeOwnSource = chaos('edge-own-source', {
  ...addressLeaves,
  title: 'The address leaves a machine whose own client connects from the machine’s address',
  topology: edge(pool('pool-own-source')),
  expect: [rto.all.atMost(predictEdgeLoss('holder-stopped').maxMs)],
});

/** Ground truth: a connection that was idle while the address moved fails when it is next used. It must be red. */
export const edgeIdlePool = chaos('edge-idle-pool', {
  ...edgeOwnSource,
  title: 'The address moves while clients keep connections that they use every 9 s',
  workloads: [requests({ ...pooled, ratePerSecond: 1 / 3 })],
  schedule: [...addressLeaves.schedule, at(seconds(12), none({ lasts: 0 }), holder)],
});
