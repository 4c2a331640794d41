import { chaos, controlPlane } from '../../lib/index.ts';
import { openstackIdlePools, withOldConnections } from './connections.ts';

export const openstackIdlePoolsBounded = chaos('openstack-idle-pools-bounded', {
  ...openstackIdlePools,
  title:
    'The database virtual IP moves while services have idle connections, which the kernel times out after 3 s',
  topology: controlPlane({ ...withOldConnections, tcpRetries2: 3 }),
});
