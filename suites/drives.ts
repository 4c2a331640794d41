import {
  afterRecovery,
  chaos,
  ledger,
  machine,
  noPhantoms,
  nothingLost,
  powerCycle,
  seconds,
  set,
} from '../lib/index.ts';

type Cut = Omit<Parameters<typeof powerCycle>[0], 'offFor'>;

const cuts = (options: Parameters<typeof ledger>[0], count: number, cut: Cut = {}) => ({
  topology: ledger(options),
  workloads: [set({ on: 'ledger', ratePerSecond: 100, readEvery: 0 })],
  schedule: Array.from({ length: count }, () =>
    afterRecovery(powerCycle({ offFor: 0, ...cut }), machine(1), { jitterMs: 200 }),
  ),
  expect: [nothingLost, noPhantoms],
  timing: { steadyMs: seconds(1), stabilityMs: seconds(0.2) },
});

export const ledgerDirect = chaos('ledger-direct', {
  title: 'A service that writes with O_DIRECT and never flushes loses power, and its drive’s cache',
  ...cuts({ flush: 'direct' }, 2, { driveCache: 'lost' }),
});

export const ledgerDirectBattery = chaos('ledger-direct-battery', {
  title:
    'A service that writes with O_DIRECT and never flushes loses power, on a drive with a battery',
  ...cuts({ flush: 'direct' }, 2, { driveCache: 'battery' }),
});

export const ledgerNoBarriers = chaos('ledger-no-barriers', {
  title:
    'A service that flushes first, on an ext4 without barriers, loses power and its drive’s cache',
  ...cuts({ flush: 'before', barriers: false }, 1, { driveCache: 'lost' }),
});

export const ledgerHundredCuts = chaos('ledger-hundred-cuts', {
  title: 'A service that flushes first loses power a hundred times, whatever its drive keeps',
  ...cuts({ flush: 'before' }, 100),
});

export const ledgerHundredCutsBattery = chaos('ledger-hundred-cuts-battery', {
  title:
    'A service that writes with O_DIRECT loses power a hundred times, on a drive with a battery',
  ...cuts({ flush: 'direct', barriers: false }, 100, { driveCache: 'battery' }),
});
