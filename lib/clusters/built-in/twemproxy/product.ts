import { seconds } from '../../../core/text/duration.ts';
import { between, cuttingPower, killing, oneMachine } from '../../../faults/moves.ts';
import { noStaleReads } from '../../../judge/measures/assertions.ts';
import type { Product } from '../../../model/product/product.ts';
import { cache } from '../../../workloads/cache.ts';
import { TWEMPROXY } from './names.ts';
import { twemproxy } from './topology.ts';

export const twemproxyProduct: Product = {
  name: TWEMPROXY,
  topology: twemproxy,
  promise: {
    usual: () => ({ topology: twemproxy(), workloads: [cache({ on: TWEMPROXY })] }),
    hosts: ['memcached', 'redis'],
    moves: [killing, cuttingPower].map((move) => move(oneMachine, between(2, 10))),
    expect: [noStaleReads],
    timing: { steadyMs: seconds(2), stabilityMs: seconds(2) },
    without: ['partitions and stops: with auto_eject_hosts, a server returns with old entries'],
  },
};
