import {
  afterRecovery,
  ledger,
  machine,
  noPhantoms,
  nothingLost,
  powerCycle,
  seconds,
  set,
} from '../../lib/index.ts';

type Cut = Omit<Parameters<typeof powerCycle>[0], 'offFor'>;

/** A ledger that loses power `count` times, each time after it has recovered. */
export const cuts = (options: Parameters<typeof ledger>[0], count: number, cut: Cut = {}) => ({
  topology: ledger(options),
  workloads: [set({ on: 'ledger', ratePerSecond: 100, readEvery: 0 })],
  schedule: Array.from({ length: count }, () =>
    afterRecovery(powerCycle({ offFor: 0, ...cut }), machine(1), { jitterMs: 200 }),
  ),
  expect: [nothingLost, noPhantoms],
  timing: { steadyMs: seconds(1), stabilityMs: seconds(0.2) },
});
