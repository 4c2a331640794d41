import {
  at,
  chaos,
  longestOutage,
  machine,
  pacemaker,
  powerCycle,
  requests,
  type Scenario,
  twoPrimaries,
} from '../lib/index.ts';
import { pace, takeoverMs, timing, variants } from './support/pacemaker.ts';

interface Model {
  readonly nodes: number;
  readonly services: number;
  readonly files: readonly string[];
}

/**
 * node-1 loses its power, then node-2 as well, and both return together. Every service must be back while they are still
 * away. A quorum device lets the last node go on: what a loss costs is then the model's doing, and not that of the votes.
 */
function twoLosses({ nodes, services, files }: Model): Omit<Scenario, 'name' | 'title'> {
  const options = { nodes, switchTakes: 0, ...variants('last-node', ...files) };
  const withinMs = takeoverMs(options);
  const apartMs = withinMs + timing.stabilityMs;
  const addresses = Array.from({ length: services }, (_, index) => index + 1);
  return {
    topology: pacemaker(options),
    workloads: addresses.map((address) =>
      requests({ ...pace, ratePerSecond: 10, lanes: 1, address, name: `service-${address}` }),
    ),
    schedule: [
      at(0, powerCycle({ offFor: 2 * apartMs }), machine(1)),
      at(apartMs, powerCycle({ offFor: apartMs }), machine(2)),
    ],
    expect: [longestOutage.atMost(withinMs), twoPrimaries.never],
    timing,
  };
}

export const pacemakerActivePassive = chaos('pacemaker-active-passive', {
  title: 'Active/passive: one service on two nodes, and the loss of one node and of two',
  ...twoLosses({ nodes: 2, services: 1, files: ['no-delay'] }),
});

export const pacemakerActiveActive = chaos('pacemaker-active-active', {
  title: 'Active/active: three nodes that all serve, and the loss of one node and of two',
  ...twoLosses({ nodes: 3, services: 3, files: ['active-active'] }),
});

export const pacemakerNPlus1 = chaos('pacemaker-n-plus-1', {
  title: 'N+1: two services and one spare, and the loss of one node and of two',
  ...twoLosses({ nodes: 3, services: 2, files: ['spares'] }),
});

export const pacemakerNPlusM = chaos('pacemaker-n-plus-m', {
  title: 'N+M: two services and two spares, and the loss of one node and of two',
  ...twoLosses({ nodes: 4, services: 2, files: ['spares'] }),
});

export const pacemakerNTo1 = chaos('pacemaker-n-to-1', {
  title: 'N-to-1: two services and a spare that gives back, and the loss of one node and of two',
  ...twoLosses({ nodes: 3, services: 2, files: ['spares', 'fail-back'] }),
});

export const pacemakerNToN = chaos('pacemaker-n-to-n', {
  title: 'N-to-N: three services on three nodes, and the loss of one node and of two',
  ...twoLosses({ nodes: 3, services: 3, files: ['n-to-n'] }),
});
