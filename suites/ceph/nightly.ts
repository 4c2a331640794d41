import {
  afterRecovery,
  at,
  ceph,
  chaos,
  diskError,
  diskFull,
  longestOutage,
  objects,
  predictCephLoss,
  role,
  rto,
  seconds,
  service,
} from '../../lib/index.ts';
import { objectsConsistent } from '../support/assertions.ts';
import {
  limitedByDuration,
  lossyLink,
  slowDisk,
  stall,
  starved,
  timing,
  wrongClock,
} from '../support/grey-failures.ts';

const cluster = { topology: ceph(), workloads: [objects({ ratePerSecond: 20 })], timing };
const node = role('replica');

const stalls = limitedByDuration([[stall(10), node]]);

export const cephStall = chaos('ceph-stall', {
  ...cluster,
  ...stalls,
  title: 'The disk of one Ceph machine stalls for 10 s',
  expect: [...stalls.expect, ...objectsConsistent],
});

const greyFailures = limitedByDuration([
  ...[stall(1), lossyLink, wrongClock, slowDisk].map((fault) => [fault, node] as const),
  [starved, service('osd', node)],
]);

export const cephHalfIll = chaos('ceph-half-ill', {
  ...cluster,
  ...greyFailures,
  title:
    'One Ceph machine has a short disk stall, a lossy link, a wrong clock, a slow disk and CPU starvation',
  expect: [...greyFailures.expect, ...objectsConsistent],
});

/**
 * Expected to fail: an OSD keeps responding to heartbeats until its own threads have been blocked
 * for a long time.
 */
export const cephLongStall = chaos('ceph-long-stall', {
  ...cluster,
  title: 'The disk of one Ceph machine stalls for 60 s',
  schedule: [at(0, stall(60), node)],
  expect: [rto.all.atMost(predictCephLoss('machine-silent').maxMs), ...objectsConsistent],
});

export const cephDiskFails = chaos('ceph-disk-fails', {
  ...cluster,
  title: 'The disk of one Ceph machine is full, and later fails',
  schedule: [diskFull({ lasts: seconds(15) }), diskError({ lasts: seconds(15) })].map((fault) =>
    afterRecovery(fault, node),
  ),
  expect: [longestOutage.atMost(predictCephLoss('machine-silent').maxMs), ...objectsConsistent],
});
