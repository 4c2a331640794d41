import {
  at,
  ceph,
  chaos,
  diskWipe,
  named,
  nothingCorrupt,
  nothingLost,
  objects,
  rto,
  seconds,
} from '../../lib/index.ts';

export const cephHostWiped = chaos('ceph-host-wiped', {
  title:
    'One of four hosts with two OSDs each loses its disk, and its new monitor and OSDs are filled again',
  topology: ceph({ hosts: 4, osdsPerHost: 2, preloadMiB: 60 }),
  workloads: [objects({ ratePerSecond: 20 })],
  schedule: [at(seconds(1), diskWipe({ offFor: seconds(10) }), named('ceph-3'))],
  expect: [nothingLost, nothingCorrupt, rto.redundancy.atMost(seconds(150))],
});
