import { z } from 'zod';
import { folders } from '../../core/folder-schema.ts';
import { retriesOptions } from '../../core/with-retries.ts';
import { keyRotationOptions } from '../keystone/key-rotation.ts';

export const optionsSchema = z.strictObject({
  controllers: z
    .literal(3)
    .exactOptional()
    .describe(
      'Machines, each with every service of the control plane. The images hold clusters of three.',
    ),
  storage: z
    .enum(['ceph', 'none'])
    .exactOptional()
    .describe('Three machines beside them that keep objects and blocks, and one of their clients.'),
  services: z
    .enum(['keystone', 'all'])
    .exactOptional()
    .describe(
      'Of OpenStack: Keystone alone if it is not given, or with Placement, Nova, Glance, Neutron and Cinder, and two compute hosts.',
    ),
  instanceHa: z
    .enum(['none', 'evacuate', 'masakari'])
    .exactOptional()
    .describe(
      'With all services: how the servers of a compute host that is silent for 5 s come to run elsewhere.',
    ),
  ...retriesOptions.shape,
  ...keyRotationOptions.shape,
  profile: z
    .string()
    .optional()
    .describe('A folder of fixtures/profiles whose files come on top: kolla, hardened.'),
  overlays: z
    .record(z.string(), folders)
    .exactOptional()
    .describe('Folders whose files come on top of those, by system.'),
  database: z
    .enum(['virtual-address', 'each-node'])
    .exactOptional()
    .describe('How clients reach the database: through HAProxy, or directly.'),
  preempt: z
    .boolean()
    .exactOptional()
    .describe('Whether the first controller takes the addresses back when it returns.'),
});

/**
 * `preempt` is no by default: an address that goes back is a second outage, at the worst of times, as the
 * services of the first controller are just starting; and whoever on the machine that gives them up has a
 * connection to such an address waits on it for ever.
 */
export type ControlPlaneOptions = z.output<typeof optionsSchema>;
