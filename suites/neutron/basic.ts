import {
  afterRecovery,
  at,
  chaos,
  kill,
  leases,
  neutron,
  ofFault,
  ofWorkload,
  partition,
  powerCycle,
  role,
  rto,
  seconds,
  service,
  tcp,
  twoPrimaries,
} from '../../lib/index.ts';

const common = {
  topology: neutron(),
  workloads: [tcp({ on: 'neutron', port: 'outside:80', ratePerSecond: 5 }), leases()],
  timing: { recoverWithinMs: seconds(120) },
};

/** Three missed advertisements and the skew, 7.6 s. The agent waits one more before it brings the gateway up. */
const FAILOVER_MS = seconds(15);
const lasts = FAILOVER_MS + seconds(3);

export const neutronFailover = chaos('neutron-failover', {
  ...common,
  title: 'The network node with the active router loses power, and then a DHCP agent is killed',
  schedule: [
    at(0, powerCycle({ offFor: lasts }), role('primary')),
    afterRecovery(kill({ downFor: seconds(5) }), service('dhcp-agent', role('primary'))),
  ],
  expect: [
    ofFault(1, ofWorkload('tcp', rto.all.atMost(FAILOVER_MS))),
    ofFault(2, ofWorkload('tcp', rto.all.atMost(0))),
    // An exchange that is under way is lost with its server.
    ofWorkload('leases', rto.all.atMost(seconds(2))),
    twoPrimaries.never,
  ],
});

/** Expected to fail: VRRP has no quorum and no fencing. */
export const neutronSplit = chaos('neutron-split', {
  ...common,
  title: 'The two network nodes are cut off from each other, and reach everything else',
  schedule: [
    at(0, partition({ lasts, shape: 'custom', cuts: 'network-1 <> network-2' }), role('primary')),
  ],
  expect: [twoPrimaries.never, ofWorkload('leases', rto.all.atMost(0))],
});
