import { z } from 'zod';
import { retriesOptions } from '../../core/model/with-tcp-retries.ts';
import { folders } from '../../core/schema/folder.ts';
import { keyRotationOptions } from '../keystone/key-rotation.ts';

export const optionsSchema = z.strictObject({
  controllers: z
    .literal(3)
    .exactOptional()
    .describe(
      'The number of controllers. Each runs every control plane service. The images support only three.',
    ),
  storage: z
    .enum(['ceph', 'none'])
    .exactOptional()
    .describe('ceph adds three machines for object and block storage, and one client machine.'),
  services: z
    .enum(['keystone', 'all'])
    .exactOptional()
    .describe(
      'The OpenStack services. keystone (the default) runs only Keystone. all adds Placement, Nova, Glance, Neutron, Cinder and two compute hosts.',
    ),
  instanceHa: z
    .enum(['none', 'evacuate', 'masakari'])
    .exactOptional()
    .describe(
      'How the servers of a compute host are evacuated after it has been unresponsive for 5 s. Needs all services.',
    ),
  ...retriesOptions.shape,
  ...keyRotationOptions.shape,
  profile: z
    .string()
    .optional()
    .describe('A folder in fixtures/profiles whose files override the defaults: kolla, hardened.'),
  overlays: z
    .record(z.string(), folders)
    .exactOptional()
    .describe('Further folders by system, whose files override the profile and the defaults.'),
  database: z
    .enum(['virtual-address', 'each-node'])
    .exactOptional()
    .describe('How clients reach the database: through HAProxy, or directly.'),
  preempt: z
    .boolean()
    .exactOptional()
    .describe('Whether the first controller takes the virtual IPs back when it returns.'),
});

/**
 * `preempt` is off by default. Moving a virtual IP back causes a second outage, just when the
 * services of the first controller are starting. Also, a process on the machine that releases the
 * virtual IP hangs forever on its open connections to it.
 */
export type ControlPlaneOptions = z.output<typeof optionsSchema>;
