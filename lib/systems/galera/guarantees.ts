import { all, majority } from '../../core/model/target.ts';
import type { ProductPromise } from '../../core/product/survival-promise.ts';
import {
  noPhantoms,
  nothingDiverged,
  nothingLost,
  twoPrimaries,
} from '../../judge/measures/assertions.ts';
import {
  between,
  cuttingPower,
  degrading,
  group,
  inTurn,
  isolating,
  killing,
  oneMachine,
  pausing,
  rebooting,
  restarting,
  stallingDisk,
  stopping,
  unplugging,
} from '../../scenario/faults/moves.ts';
import { set } from '../../scenario/workloads/set.ts';
import { galera } from './topology.ts';

/** Galera's guarantees, limited to those that its suites verify. */
export const galeraGuarantees: ProductPromise = {
  usual: () => ({ topology: galera({}), workloads: [set({ ratePerSecond: 200 })] }),
  moves: [
    killing(oneMachine, between(1, 12)),
    stopping(oneMachine, between(1, 12)),
    pausing(oneMachine, between(1, 12)),
    cuttingPower(oneMachine, between(2, 12)),
    rebooting(oneMachine, between(2, 12)),
    isolating(oneMachine, between(1, 15)),
    unplugging(oneMachine, between(1, 15)),
    degrading(oneMachine, between(3, 15)),
    stallingDisk(oneMachine, between(1, 10)),
    cuttingPower(group(all()), between(2, 6)),
    cuttingPower(group(majority()), between(2, 10)),
    restarting(inTurn()),
  ],
  expect: [nothingLost, noPhantoms, nothingDiverged, twoPrimaries.never],
  without: [],
};
