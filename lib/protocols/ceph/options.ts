import { z } from 'zod';
import { preloadMiB } from '../../core/schema/preload.ts';
import { commonOptions, names } from '../options.ts';

const path = z.string().min(1).exactOptional();

export const cephOptions = z.strictObject({
  protocol: z.literal('ceph'),
  ...commonOptions,
  nodes: names.describe('The services that are its OSDs. A machine may have several.'),
  monitors: z.array(z.string()).min(1).readonly().describe('The services that are its monitors.'),
  config: path.describe(
    'The clients’ ceph.conf, on a monitor, on an OSD or in the project. Default: the one in /etc/ceph.',
  ),
  keyring: path.describe(
    'An administrator’s keyring, on a monitor, on an OSD or in the project. Default: that of client.admin in /etc/ceph.',
  ),
  pools: z
    .array(z.string())
    .min(1)
    .readonly()
    .exactOptional()
    .describe('The pools that get the load. Default: one for each CRUSH rule, size and min_size.'),
  preloadMiB: preloadMiB('Objects in the pools'),
});

export type CephOptions = z.output<typeof cephOptions>;
