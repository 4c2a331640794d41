import { named } from '../../core/model/target.ts';
import type { ProductPromise } from '../../core/product/survival-promise.ts';
import {
  noPhantoms,
  nothingCorrupt,
  nothingDiverged,
  nothingLost,
  twoPrimaries,
} from '../../judge/measures/assertions.ts';
import {
  between,
  cuttingPower,
  group,
  isolating,
  killing,
  losingPackets,
  oneMachine,
  pausing,
  serviceOf,
  stallingDisk,
  stopping,
  withRole,
} from '../../scenario/faults/moves.ts';
import { block } from '../../scenario/workloads/block.ts';
import { objects } from '../../scenario/workloads/objects.ts';
import { ceph } from './topology.ts';

/** Ceph's guarantees, limited to those that its suites verify. */
export const cephGuarantees: ProductPromise = {
  usual: () => ({
    topology: ceph(),
    workloads: [objects({ ratePerSecond: 50 }), block({ ratePerSecond: 20 })],
  }),
  hosts: 'osd',
  moves: [
    killing(serviceOf('osd', withRole('primary')), between(3, 10)),
    stopping(serviceOf('osd', withRole('replica')), between(3, 10)),
    killing(withRole('primary'), between(8, 16)),
    pausing(serviceOf('osd', withRole('replica')), between(2, 20)),
    cuttingPower(oneMachine, between(8, 20)),
    isolating(oneMachine, between(8, 20)),
    stallingDisk(oneMachine, between(1, 10)),
    losingPackets(oneMachine, between(3, 8)),
    cuttingPower(group(named('ceph-1', 'ceph-2', 'ceph-3')), between(2, 5)),
  ],
  expect: [nothingLost, noPhantoms, nothingDiverged, twoPrimaries.never, nothingCorrupt],
  without: [],
};
