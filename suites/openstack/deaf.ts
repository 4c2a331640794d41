import {
  at,
  chaos,
  controlPlane,
  deaf,
  named,
  ofSystem,
  partition,
  seconds,
  servers,
} from '../../lib/index.ts';
import { cloud, DEAF_MS, noExtraResources, users } from './basic.ts';

/** Expected to fail: `messaging-deaf` with nova-compute. */
export const openstackDeaf = chaos('openstack-deaf', {
  ...users,
  title: 'A compute host is silently partitioned from its broker node for 70 s',
  topology: controlPlane(cloud),
  workloads: [servers()],
  schedule: [
    at(
      0,
      partition({
        lasts: seconds(70),
        shape: 'custom',
        cuts: 'compute-1 <> compute-1.broker',
        arp: 'passes',
      }),
      named('compute-1'),
    ),
  ],
  expect: [ofSystem('nova-compute', deaf.atMost(DEAF_MS)), ...noExtraResources],
});
