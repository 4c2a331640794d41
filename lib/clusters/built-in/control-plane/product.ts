import { seconds } from '../../../core/text/duration.ts';
import {
  between,
  cuttingPower,
  cuttingPowerWithStaggeredReturn,
  group,
  killing,
  oneMachine,
  serviceOf,
  withRole,
} from '../../../faults/moves.ts';
import { twoPrimaries } from '../../../judge/measures/assertions.ts';
import type { Product } from '../../../model/product/product.ts';
import type { ProductPromise } from '../../../model/product/survival-promise.ts';
import { all } from '../../../model/scenario/target.ts';
import { projects, tokens } from '../../../workloads/keystone.ts';
import { queue } from '../../../workloads/queue.ts';
import { requests } from '../../../workloads/requests.ts';
import { set } from '../../../workloads/set.ts';
import { OPENSTACK } from '../openstack/topology.ts';
import { controlPlane } from './topology.ts';

/** The guarantees that its suites verify, and no others. */
const controlPlanePromise: ProductPromise = {
  usual: () => ({ topology: controlPlane({}), workloads: cloud }),
  hosts: ['keepalived'],
  moves: [
    cuttingPower(withRole('primary', 'edge'), between(8, 20)),
    cuttingPower(oneMachine, between(8, 20)),
    killing(serviceOf('mariadb', withRole('primary', 'edge')), between(2, 6)),
    killing(serviceOf('rabbitmq', withRole('primary', 'rabbitmq')), between(2, 6)),
    killing(serviceOf('redis', withRole('primary', 'redis')), between(12, 16)),
    killing(serviceOf('haproxy', withRole('primary', 'edge')), between(2, 6)),
    cuttingPowerWithStaggeredReturn(group(all({ of: 'edge' })), between(3, 8)),
  ],
  expect: [twoPrimaries.never],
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

export const controlPlaneProduct: Product = {
  name: 'control-plane',
  topology: controlPlane,
  usualMs: { cluster: 100_000, rejoin: 12_000 },
  promise: controlPlanePromise,
  // Under the load of its suites: 115 to 125 % on a host that takes 2.2 times as long as the reference.
  cpu: { underLoadPercent: 55, idleAtMostPercent: 40 },
  // 130 % on a host that takes 1.5 times as long.
  cpuOfLarger: { [OPENSTACK]: { underLoadPercent: 88, idleAtMostPercent: 80 } },
};
