import { seconds } from '../../../core/text/duration.ts';
import { between, cuttingPower, killing, oneMachine, rebooting } from '../../../faults/moves.ts';
import type { Product } from '../../../model/product/product.ts';
import { objects } from '../../../workloads/objects.ts';
import { SWIFT } from './names.ts';
import { swift } from './topology.ts';

export const swiftProduct: Product = {
  name: SWIFT,
  topology: swift,
  promise: {
    usual: () => ({
      topology: swift(),
      // No object is overwritten, which would hide its loss.
      workloads: [
        objects({
          on: SWIFT,
          clients: 16,
          deadlineMs: seconds(3),
          ratePerSecond: 8,
          names: 10_000,
        }),
      ],
    }),
    hosts: ['object-server'],
    moves: [killing, cuttingPower, rebooting].map((move) => move(oneMachine, between(2, 12))),
    without: [
      'partitions: the proxy of an isolated node serves old objects',
      'power cuts of all nodes: a copy that rsync has just made does not survive one',
    ],
  },
};
