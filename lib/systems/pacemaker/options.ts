import { z } from 'zod';
import { duration } from '../../core/schema/duration.ts';
import { folder, folders } from '../../core/schema/folder.ts';

export const pacemakerOptions = z.strictObject({
  nodes: z
    .int()
    .exactOptional()
    .describe(
      'The number of nodes, 2 to 7. The default is the number in corosync.conf, or else 2.',
    ),
  service: z
    .enum(['web', 'database', 'replicated-database', 'broker'])
    .exactOptional()
    .describe(
      'The service that fails over with the virtual IP: nginx (web, the default), MariaDB on a shared disk, MariaDB with a replica, or RabbitMQ.',
    ),
  storage: z
    .enum(['disk', 'iscsi', 'nfs'])
    .exactOptional()
    .describe(
      'How nodes reach the shared disk: directly (disk), or on the machine `storage`. The default is disk for a database, and no shared disk otherwise.',
    ),
  quorumDevice: z
    .boolean()
    .exactOptional()
    .describe(
      'Whether corosync-qnetd runs on a separate machine. By default corosync.conf decides.',
    ),
  switchTakes: duration
    .exactOptional()
    .describe(
      'The time from a request to the power switch until the power is off. The default is 1 s.',
    ),
  rebootTakes: duration
    .exactOptional()
    .describe('How long a fenced machine stays off. The default is 3 s.'),
  config: folder
    .optional()
    .describe(
      "Folder with the operator's corosync.conf, and cib.xml or cib.crm. Built-in files are used for any that are missing.",
    ),
  overlays: folders
    .exactOptional()
    .describe(
      'Folders whose files override those in config. An additional *.crm file modifies the CIB.',
    ),
});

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
