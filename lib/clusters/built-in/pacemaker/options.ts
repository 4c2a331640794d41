import { z } from 'zod';
import { duration } from '../../../core/schema/duration.ts';
import { folder, folders } from '../../../core/schema/folder.ts';
import { preloadMiB } from '../../../core/schema/preload.ts';

export const pacemakerOptions = z.strictObject({
  nodes: z
    .int()
    .exactOptional()
    .describe('The number of nodes, 2 to 7. Default: the number in corosync.conf, or else 2.'),
  service: z
    .enum(['web', 'database', 'replicated-database', 'broker'])
    .exactOptional()
    .describe(
      'The managed service that fails over with the virtual IP: nginx (web), MariaDB on a shared disk (database), MariaDB with a replica (replicated-database), or RabbitMQ (broker). Default: web.',
    ),
  storage: z
    .enum(['disk', 'iscsi', 'nfs'])
    .exactOptional()
    .describe(
      'How nodes reach the shared disk: directly (disk), or on the machine `storage`. Default: disk for the service database, and no shared disk otherwise.',
    ),
  quorumDevice: z
    .boolean()
    .exactOptional()
    .describe(
      'Whether corosync-qnetd runs on a separate machine. Default: true if corosync.conf has a quorum device.',
    ),
  switchTakes: duration
    .exactOptional()
    .describe('The time from a request to the power switch until the power is off. Default: 1 s.'),
  rebootTakes: duration
    .exactOptional()
    .describe('How long a fenced machine stays off. Default: 3 s.'),
  preloadMiB: preloadMiB('Rows of the database or messages of the broker'),
  config: folder
    .optional()
    .describe(
      "Folder with the operator's corosync.conf, and cib.xml or cib.crm. Built-in files are used for any that are missing. Default: fixtures/pacemaker.",
    ),
  overlays: folders
    .exactOptional()
    .describe(
      'Folders whose files override those in config. An additional *.crm file modifies the CIB. Default: no overlays.',
    ),
});

/** The settings of the topology `pacemaker`; see docs/reference/scenario-settings.md. */
export type PacemakerOptions = z.output<typeof pacemakerOptions>;

/** The options, completed from the files and the defaults. */
export interface Stack
  extends Required<
    Pick<PacemakerOptions, 'nodes' | 'service' | 'quorumDevice' | 'switchTakes' | 'rebootTakes'>
  > {
  readonly storage: PacemakerOptions['storage'];
  /** The folders that override fixtures/pacemaker. */
  readonly overlays: readonly string[];
}
