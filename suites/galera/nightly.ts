import {
  afterRecovery,
  at,
  chaos,
  diskError,
  diskFull,
  diskReadOnly,
  fixtureFolder,
  galera,
  kill,
  machine,
  memorySqueeze,
  nothingLost,
  ofFault,
  predictGaleraLoss,
  predictGaleraSilence,
  restart,
  rto,
  seconds,
  set,
} from '../../lib/index.ts';
import { consistent } from '../support/assertions.ts';
import {
  limitedByDuration,
  lossyLink,
  slowDisk,
  stall,
  starved,
  timing,
  wrongClock,
} from '../support/grey-failures.ts';

const cluster = {
  topology: galera({ nodes: 3 }),
  workloads: [set({ ratePerSecond: 100 })],
  timing,
};
const node = machine(2);

const stalls = limitedByDuration([[stall(10), node]]);

export const galeraStall = chaos('galera-stall', {
  ...cluster,
  ...stalls,
  title: 'The disk of one Galera node stalls for 10 s',
  expect: [...stalls.expect, ...consistent],
});

const greyFailures = limitedByDuration(
  [stall(1), lossyLink, wrongClock, starved, slowDisk].map((fault) => [fault, node]),
);

export const galeraHalfIll = chaos('galera-half-ill', {
  ...cluster,
  ...greyFailures,
  title:
    'One Galera node has a short disk stall, a lossy link, a wrong clock, CPU starvation and a slow disk',
  expect: [...greyFailures.expect, ...consistent],
});

/**
 * Expected to fail. The node responds to keepalives, so it is not evicted, and flow control blocks
 * all writers.
 */
export const galeraLongStall = chaos('galera-long-stall', {
  ...cluster,
  title: 'The disk of one Galera node stalls for 60 s',
  schedule: [at(0, stall(60), node)],
  expect: [rto.any.atMost(predictGaleraSilence().maxMs), ...consistent],
});

/**
 * Expected to fail. A node that cannot apply a row is voted out as inconsistent, and stays out
 * until it is restarted.
 */
export const galeraDiskFull = chaos('galera-disk-full', {
  ...cluster,
  title: 'The disk of one Galera node is full for 10 s, and the node is restarted 20 s later',
  schedule: [at(0, diskFull({ lasts: seconds(10) }), node), at(seconds(30), restart(), node)],
  expect: [ofFault(1, rto.redundancy.atMost(seconds(20))), ...consistent],
});

export const galeraDiskFails = chaos('galera-disk-fails', {
  ...cluster,
  title: 'The disk of one Galera node fails, and goes read-only; then the node runs out of memory',
  schedule: [
    diskError({ lasts: seconds(10) }),
    diskReadOnly({ lasts: seconds(10) }),
    memorySqueeze({ lasts: seconds(10), memoryMiB: 16 }),
  ].map((fault) => afterRecovery(fault, node)),
  expect: consistent,
});

const storm = {
  // Each client sends a request every 5 s, so all time out and reconnect during the eviction. At a higher rate, the
  // blocked writes need more CPU than a small host has, and the RTO measures that host.
  workloads: [set({ ratePerSecond: 100, clients: 500, readEvery: 0 })],
  schedule: [at(0, kill({ downFor: seconds(25) }), machine(1))],
  // After the eviction, the nodes first commit the writes that it has blocked.
  expect: [rto.all.atMost(predictGaleraLoss().maxMs + seconds(2)), nothingLost],
  timing: { ...timing, steadyMs: seconds(3), stabilityMs: seconds(3) },
};

export const galeraStorm = chaos('galera-storm', {
  ...storm,
  title: 'A Galera node is killed with 500 clients connected',
  topology: galera({ nodes: 3 }),
});

/** Expected to fail: the two remaining nodes do not have enough connections. */
export const galeraStormRefused = chaos('galera-storm-refused', {
  ...storm,
  title:
    'A Galera node is killed with 500 clients connected, and the other two accept only 200 each',
  topology: galera({ nodes: 3, overlays: [fixtureFolder('variants/galera-few-connections')] }),
});
