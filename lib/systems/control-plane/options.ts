import { z } from 'zod';
import { folders } from '../../core/folder-schema.ts';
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
  synRetries: z
    .int()
    .min(1)
    .max(127)
    .exactOptional()
    .describe(
      'net.ipv4.tcp_syn_retries of its machines: how often a connection is tried that nobody answers; 6 if it is not given.',
    ),
  tcpRetries2: z
    .int()
    .min(1)
    .max(255)
    .exactOptional()
    .describe(
      'net.ipv4.tcp_retries2 of its machines: how often data is sent again that nobody acknowledges; 15 if it is not given.',
    ),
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
