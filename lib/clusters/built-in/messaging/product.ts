import { seconds } from '../../../core/text/duration.ts';
import { between, cuttingPower, killing, oneMachine, stopping } from '../../../faults/moves.ts';
import type { Product } from '../../../model/product/product.ts';
import { rpc } from '../../../workloads/rpc.ts';
import { MESSAGING } from './names.ts';
import { messaging } from './topology.ts';

export const messagingProduct: Product = {
  name: MESSAGING,
  topology: messaging,
  cpu: { underLoadPercent: 63 },
  promise: {
    usual: () => ({ topology: messaging(), workloads: [rpc()] }),
    hosts: ['rabbitmq', 'server'],
    moves: [killing, stopping, cuttingPower].map((move) => move(oneMachine, between(2, 12))),
    atOnce: () => 1,
    waivers: [{ measure: 'vanished-messages', reason: 'a transient queue is lost with its node' }],
    timing: {
      steadyMs: seconds(2),
      stabilityMs: seconds(2),
      recoverWithinMs: seconds(150),
      observeEveryMs: 250,
    },
    without: ['partitions: a server retries a silent broker node until that node responds'],
  },
};
