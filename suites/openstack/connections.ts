import {
  at,
  type ControlPlaneOptions,
  chaos,
  controlPlane,
  fixtureFolder,
  ofSystem,
  rto,
  seconds,
  service,
  stop,
} from '../../lib/index.ts';
import { noExtraResources, users, vrrpMaster } from './basic.ts';

export const withOldConnections = {
  services: 'all',
  overlays: { openstack: [fixtureFolder('variants/openstack-old-connections')] },
} satisfies ControlPlaneOptions;

/**
 * Expected to fail. A connection opened on the VRRP master has the virtual IP as its source. After
 * the virtual IP has moved, the connection cannot even be reset, and its next query waits for
 * tcp_retries2: 15 minutes.
 */
export const openstackIdlePools = chaos('openstack-idle-pools', {
  ...users,
  title: 'The database virtual IP moves while services have idle connections to it',
  topology: controlPlane(withOldConnections),
  timing: { ...users.timing, recoverWithinMs: seconds(90) },
  schedule: [at(0, stop({ downFor: seconds(5) }), service('keepalived', vrrpMaster))],
  expect: [ofSystem('nova-api', rto.redundancy.atMost(seconds(75))), ...noExtraResources],
});
