import { seconds } from '../../../core/text/duration.ts';
import {
  between,
  cuttingPower,
  killing,
  oneMachine,
  pausing,
  rebooting,
  restarting,
  stopping,
} from '../../../faults/moves.ts';
import type { Product } from '../../../model/product/product.ts';
import type { ProductPromise } from '../../../model/product/survival-promise.ts';
import { set } from '../../../workloads/set.ts';
import { LEDGER, ledger } from './topology.ts';

/** The guarantees that its suites verify, and no others. */
const ledgerPromise: ProductPromise = {
  usual: () => ({
    topology: ledger({ flush: 'before' }),
    workloads: [set({ on: 'ledger', ratePerSecond: 200 })],
  }),
  hosts: ['ledger'],
  moves: [
    killing(oneMachine, between(0.5, 3)),
    stopping(oneMachine, between(0.5, 3)),
    pausing(oneMachine, between(0.5, 3)),
    cuttingPower(oneMachine, between(1, 3)),
    rebooting(oneMachine, between(1, 3)),
    restarting(oneMachine),
  ],
  timing: { steadyMs: seconds(1), stabilityMs: seconds(1), recoverWithinMs: seconds(30) },
  atOnce: () => 1,
  without: ['availability during a fault: there is only one machine'],
};

export const ledgerProduct: Product = {
  name: LEDGER,
  topology: ledger,
  promise: ledgerPromise,
};
