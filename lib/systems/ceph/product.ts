import type { Product } from '../../core/product/product.ts';
import { cephLosses } from './config/data-loss.ts';
import { cephEffective } from './config/effective.ts';
import { cephFiles } from './config/file-kinds.ts';
import { CEPH } from './constants.ts';
import { cephCosts } from './costs.ts';
import { cephGuarantees } from './guarantees.ts';
import { CEPH_OPENSTACK } from './openstack/names.ts';
import { cephRecovery } from './recovery.ts';
import { ceph } from './topology.ts';
import { cephVersions } from './versions.ts';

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
