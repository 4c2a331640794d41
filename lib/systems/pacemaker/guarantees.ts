import type { ProductPromise } from '../../core/product/survival-promise.ts';
import { noPhantoms, nothingLost, twoPrimaries } from '../../judge/measures/assertions.ts';
import {
  between,
  cuttingPower,
  isolating,
  killing,
  oneMachine,
  pausing,
  rebooting,
  stopping,
  withRole,
} from '../../scenario/faults/moves.ts';
import { set } from '../../scenario/workloads/set.ts';
import { PACEMAKER } from './names.ts';
import { pacemaker } from './topology.ts';

/**
 * With fencing, one node may fail in any way: the disk is never mounted twice, and nothing is lost.
 */
export const pacemakerPromise: ProductPromise = {
  usual: () => ({
    topology: pacemaker({ service: 'database' }),
    workloads: [set({ on: PACEMAKER, ratePerSecond: 40, clients: 2 })],
  }),
  moves: [
    ...[killing, pausing, isolating, cuttingPower].map((move) =>
      move(withRole('primary'), between(1, 12)),
    ),
    ...[cuttingPower, stopping, rebooting].map((move) => move(oneMachine, between(1, 12))),
  ],
  expect: [nothingLost, noPhantoms, twoPrimaries.never],
  hosts: PACEMAKER,
  atOnce: (nodes) => Math.max(1, Math.ceil(nodes / 2) - 1),
  without: ['faults on the power switch and the storage: neither is redundant'],
};
