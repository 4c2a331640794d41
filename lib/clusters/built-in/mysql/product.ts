import { between, movesOnOneMachine } from '../../../faults/moves.ts';
import type { Product } from '../../../model/product/product.ts';
import { set } from '../../../workloads/set.ts';
import { MYSQL } from './names.ts';
import { mysql } from './topology.ts';

export const mysqlProduct: Product = {
  name: MYSQL,
  topology: mysql,
  promise: {
    usual: () => ({ topology: mysql(), workloads: [set({ on: MYSQL, ratePerSecond: 50 })] }),
    hosts: [MYSQL],
    moves: movesOnOneMachine(between(2, 30)),
    without: ['power cuts of all members: an operator must bootstrap the group again'],
  },
};
