import { seconds } from '../../../core/text/duration.ts';
import { between, cuttingPower, killing, oneMachine, only } from '../../../faults/moves.ts';
import type { Product } from '../../../model/product/product.ts';
import { leases } from '../../../workloads/leases.ts';
import { tcp } from '../../../workloads/tcp.ts';
import { NEUTRON } from './names.ts';
import { neutron } from './topology.ts';

export const neutronProduct: Product = {
  name: NEUTRON,
  topology: neutron,
  promise: {
    usual: () => ({
      topology: neutron(),
      workloads: [tcp({ on: NEUTRON, port: 'outside:80', ratePerSecond: 5 }), leases()],
    }),
    hosts: ['l3-agent'],
    moves: [cuttingPower(oneMachine, between(2, 20)), killing(only('dhcp-agent'), between(2, 10))],
    timing: { recoverWithinMs: seconds(120) },
    without: ['partitions: VRRP has no quorum, so each side elects a master'],
  },
};
