import {
  afterRecovery,
  at,
  chaos,
  edge,
  named,
  partition,
  powerCycle,
  requests,
  role,
  rto,
  seconds,
  twoPrimaries,
} from '../../lib/index.ts';

const workloads = [requests({ on: 'lvs', ratePerSecond: 10, clients: 4 })];

/** Three advertisements and the skew, or two failed checks, take under 4 s. A client's timeouts come on top. */
const FAILOVER_MS = seconds(10);
const lasts = FAILOVER_MS + seconds(5);

export const lvsFailover = chaos('lvs-failover', {
  title: 'The active director of LVS loses power, and then a real server does',
  topology: edge({ balance: 'lvs', preempt: false }),
  workloads,
  schedule: [
    at(0, powerCycle({ offFor: lasts }), role('primary')),
    afterRecovery(powerCycle({ offFor: lasts }), named('web-1')),
  ],
  expect: [rto.all.atMost(FAILOVER_MS), twoPrimaries.never],
});

/** Expected to fail: VRRP has no quorum. */
export const lvsSplit = chaos('lvs-split', {
  ...lvsFailover,
  title: 'The two directors of LVS are cut off from each other',
  schedule: [
    at(0, partition({ lasts, shape: 'custom', cuts: 'director-1 <> director-2' }), role('primary')),
  ],
  expect: [twoPrimaries.never],
});
