import {
  at,
  chaos,
  clockSkew,
  controlPlane,
  cpuStarve,
  heldTokens,
  machine,
  noPhantoms,
  noRefusedTokens,
  nothingDiverged,
  nothingLost,
  projects,
  seconds,
  service,
  tokens,
} from '../../lib/index.ts';
import { limitedByDuration, lossyLink, stall, timing } from '../support/grey-failures.ts';

const plane = {
  topology: controlPlane({ profile: 'hardened' }),
  timing: { ...timing, stabilityMs: seconds(3), observeEveryMs: 500 },
};

const keystone = service('keystone', machine(2));

const greyFailures = limitedByDuration([
  [stall(10), machine(2)],
  [lossyLink, machine(2)],
  [cpuStarve({ lasts: seconds(14), cpus: 0.02 }), keystone],
]);

export const keystoneHalfIll = chaos('keystone-half-ill', {
  ...greyFailures,
  ...plane,
  title: 'One controller has a stalled disk and a lossy link, and its Keystone is starved of CPU',
  workloads: [projects({ ratePerSecond: 1, clients: 1 }), tokens({ ratePerSecond: 2, clients: 2 })],
  expect: [nothingLost, noPhantoms, nothingDiverged],
});

const clockAhead = (aheadSeconds: number) => ({
  ...plane,
  workloads: [heldTokens({ heldFor: seconds(1), ratePerSecond: 2, clients: 2 })],
  schedule: [at(0, clockSkew({ lasts: seconds(12), jumpMs: seconds(aheadSeconds) }), machine(2))],
  expect: [noRefusedTokens],
});

export const keystoneClockAhead = chaos('keystone-clock-ahead', {
  ...clockAhead(30),
  title: 'The clock of one controller is 30 s ahead',
});

/**
 * Expected to fail: to this controller's Keystone, every token with a one-day lifetime has expired.
 */
export const keystoneClockFarAhead = chaos('keystone-clock-far-ahead', {
  ...clockAhead(2 * 86_400),
  title: 'The clock of one controller is two days ahead',
});
