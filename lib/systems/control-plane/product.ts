import type { Product } from '../../core/product/product.ts';
import { OPENSTACK } from '../openstack/topology.ts';
import { controlPlanePromise } from './guarantees.ts';
import { controlPlane } from './topology.ts';

export const controlPlaneProduct: Product = {
  name: 'control-plane',
  topology: controlPlane,
  usualMs: { cluster: 100_000, rejoin: 12_000 },
  promise: controlPlanePromise,
  // Under the load of its suites: 115 to 125 % on a host that takes 2.2 times as long as the reference.
  cpu: { underLoadPercent: 55, idleAtMostPercent: 40 },
  // 130 % on a host that takes 1.5 times as long.
  cpuOfLarger: { [OPENSTACK]: { underLoadPercent: 88, idleAtMostPercent: 80 } },
};
