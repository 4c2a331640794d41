import {
  between,
  cuttingPower,
  killing,
  pausing,
  rebooting,
  serviceOf,
  withRole,
} from '../../../faults/moves.ts';
import type { Product } from '../../../model/product/product.ts';
import { set } from '../../../workloads/set.ts';
import { MARIADB } from './names.ts';
import { mariadb } from './topology.ts';

export const mariadbProduct: Product = {
  name: MARIADB,
  topology: mariadb,
  promise: {
    usual: () => ({
      topology: mariadb({ failover: 'mha', replication: 'semi-sync', waitPoint: 'after-sync' }),
      workloads: [set({ on: MARIADB, ratePerSecond: 50 })],
    }),
    hosts: [MARIADB],
    moves: [
      killing(serviceOf(MARIADB, withRole('primary')), between(32, 36)),
      cuttingPower(withRole('primary'), between(32, 36)),
      ...[killing, pausing, cuttingPower, rebooting].map((move) =>
        move(withRole('replica'), between(2, 10)),
      ),
    ],
    mayStayUnhealthy: [`${MARIADB}/redundancy`],
    without: [
      'partitions, and short outages of the primary: nothing fences the old primary',
      'the return of the old primary: an operator must add it again',
    ],
  },
};
