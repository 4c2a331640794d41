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
} from '../../../faults/moves.ts';
import { twoPrimaries } from '../../../judge/measures/assertions.ts';
import type { Costs } from '../../../model/product/loss.ts';
import type { Product } from '../../../model/product/product.ts';
import type { ProductPromise } from '../../../model/product/survival-promise.ts';
import { named } from '../../../model/scenario/target.ts';
import { block } from '../../../workloads/block.ts';
import { objects } from '../../../workloads/objects.ts';
import { cephLosses } from './config/data-loss.ts';
import { cephEffective } from './config/effective.ts';
import { cephFiles } from './config/file-kinds.ts';
import { CEPH, cephVersions } from './constants.ts';
import { CEPH_OPENSTACK } from './openstack/names.ts';
import { predictCephLoss } from './predict.ts';
import { cephRecovery } from './recovery.ts';
import { ceph } from './topology.ts';

const cephCosts: Costs = {
  of: ({ how, service }, { layers }) => {
    const isOsd = service === 'osd';
    if (!isOsd && service !== undefined) return undefined;
    if (how === 'silent') {
      const prediction = predictCephLoss('machine-silent', layers());
      return { of: isOsd ? 'an OSD that hangs' : 'a machine that stops responding', prediction };
    }
    const end = how === 'leaves' ? 'stopped' : 'killed';
    const prediction = predictCephLoss(`${isOsd ? 'osd' : 'machine'}-${end}`, layers());
    return { of: isOsd ? 'an OSD that is down' : 'a machine that refuses connections', prediction };
  },
};

/** Ceph's guarantees, limited to those that its suites verify. */
const cephGuarantees: ProductPromise = {
  usual: () => ({
    topology: ceph(),
    workloads: [objects({ ratePerSecond: 50 }), block({ ratePerSecond: 20 })],
  }),
  hosts: ['osd'],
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
  expect: [twoPrimaries.never],
  without: [],
};

export const cephProduct: Product = {
  name: CEPH,
  topology: ceph,
  versions: cephVersions,
  usualMs: { cluster: 55_000, rejoin: 9_000 },
  files: cephFiles,
  effective: cephEffective,
  losses: cephLosses,
  costs: cephCosts,
  recovery: cephRecovery,
  promise: cephGuarantees,
  cpu: { underLoadPercent: 58 },
  // 157 % on a host that takes 1.45 times as long as the reference.
  cpuOfLarger: { [CEPH_OPENSTACK]: { underLoadPercent: 108 } },
};
