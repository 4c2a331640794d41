import { between, cuttingPower, group, movesOnOneMachine } from '../../../faults/moves.ts';
import type { Product } from '../../../model/product/product.ts';
import { all } from '../../../model/scenario/target.ts';
import { set } from '../../../workloads/set.ts';
import { MONGODB } from './names.ts';
import { mongodb } from './topology.ts';

export const mongodbProduct: Product = {
  name: MONGODB,
  topology: mongodb,
  promise: {
    usual: () => ({ topology: mongodb(), workloads: [set({ on: MONGODB, ratePerSecond: 50 })] }),
    hosts: ['mongod'],
    moves: [...movesOnOneMachine(between(2, 20)), cuttingPower(group(all()), between(1, 6))],
    without: [],
  },
};
