import { all } from '../../core/model/target.ts';
import type { ProductPromise } from '../../core/product/survival-promise.ts';
import { seconds } from '../../core/text/duration.ts';
import {
  noPhantoms,
  nothingDiverged,
  nothingLost,
  twoPrimaries,
} from '../../judge/measures/assertions.ts';
import {
  between,
  cuttingPower,
  cuttingPowerWithStaggeredReturn,
  group,
  killing,
  oneMachine,
  serviceOf,
  withRole,
} from '../../scenario/faults/moves.ts';
import { projects } from '../../scenario/workloads/projects.ts';
import { queue } from '../../scenario/workloads/queue.ts';
import { requests } from '../../scenario/workloads/requests.ts';
import { set } from '../../scenario/workloads/set.ts';
import { tokens } from '../../scenario/workloads/tokens.ts';
import { controlPlane } from './topology.ts';

/** The guarantees that its suites verify, and no others. */
export const controlPlanePromise: ProductPromise = {
  usual: () => ({ topology: controlPlane({}), workloads: cloud }),
  moves: [
    cuttingPower(withRole('primary', 'edge'), between(8, 20)),
    cuttingPower(oneMachine, between(8, 20)),
    killing(serviceOf('mariadb', withRole('primary', 'edge')), between(2, 6)),
    killing(serviceOf('rabbitmq', withRole('primary', 'rabbitmq')), between(2, 6)),
    killing(serviceOf('redis', withRole('primary', 'redis')), between(12, 16)),
    killing(serviceOf('haproxy', withRole('primary', 'edge')), between(2, 6)),
    cuttingPowerWithStaggeredReturn(group(all({ of: 'edge' })), between(3, 8)),
  ],
  expect: [nothingLost, noPhantoms, nothingDiverged, twoPrimaries.never],
  timing: { steadyMs: seconds(2), recoverWithinMs: seconds(120), observeEveryMs: 250 },
  without: [
    'partitions of controllers: VRRP has no quorum, so each side elects a VRRP master',
    'kills and pauses of keepalived: the virtual IP stays configured on its machine',
    'the cache: a client that found no live host does not retry for a minute',
  ],
};

/**
 * The database rate is high enough that some write was acknowledged since the last flush of any
 * node.
 */
const cloud = [
  set({ name: 'database', ratePerSecond: 200 }),
  queue({ name: 'messages', ratePerSecond: 50, deadlineMs: seconds(2) }),
  set({ name: 'coordination', on: 'redis', ratePerSecond: 30 }),
  requests({ name: 'web', ratePerSecond: 30 }),
  projects({ ratePerSecond: 2, clients: 2 }),
  tokens({ ratePerSecond: 2, clients: 2 }),
];
