import { between, cuttingPower, killing, oneMachine, stopping } from '../../../faults/moves.ts';
import type { Product } from '../../../model/product/product.ts';
import { alerts, samples } from '../../../workloads/monitoring.ts';
import { PROMETHEUS } from './names.ts';
import { prometheus } from './topology.ts';

export const prometheusProduct: Product = {
  name: PROMETHEUS,
  topology: prometheus,
  promise: {
    usual: () => ({ topology: prometheus(), workloads: [alerts(), samples()] }),
    hosts: ['prometheus', 'alertmanager'],
    moves: [killing, stopping, cuttingPower].map((move) => move(oneMachine, between(2, 12))),
    atOnce: () => 1,
    without: ['faults on both Prometheus servers: the samples of that time are lost'],
  },
};
