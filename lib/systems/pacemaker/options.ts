import { z } from 'zod';
import { duration } from '../../core/duration-schema.ts';
import { folder, folders } from '../../core/folder-schema.ts';

export const pacemakerOptions = z.strictObject({
  nodes: z.int().exactOptional().describe('2 to 7; as many as corosync.conf lists, or else 2.'),
  service: z
    .enum(['web', 'database', 'replicated-database', 'broker'])
    .exactOptional()
    .describe(
      'What moves with the address: nginx, MariaDB on a shared disk, MariaDB with a replica, or RabbitMQ; web if not given.',
    ),
  storage: z
    .enum(['disk', 'iscsi', 'nfs'])
    .exactOptional()
    .describe(
      'How nodes reach the shared disk: directly, or at the machine `storage`; disk for a database, else there is none.',
    ),
  quorumDevice: z
    .boolean()
    .exactOptional()
    .describe(
      'Whether corosync-qnetd votes from a machine of its own; as corosync.conf says if not given.',
    ),
  switchTakes: duration
    .exactOptional()
    .describe('From an order at the power switch to the cut; 1 s if not given.'),
  rebootTakes: duration
    .exactOptional()
    .describe('For how long a fenced machine stays off; 3 s if not given.'),
  config: folder
    .optional()
    .describe(
      "Folder with the operator's corosync.conf, and cib.xml or cib.crm; ours for what it lacks.",
    ),
  overlays: folders
    .exactOptional()
    .describe('Folders whose files come on top; a further *.crm changes the CIB.'),
});

export type PacemakerOptions = z.output<typeof pacemakerOptions>;

/** The options, with what the files and the defaults say. */
export interface Stack
  extends Required<
    Pick<PacemakerOptions, 'nodes' | 'service' | 'quorumDevice' | 'switchTakes' | 'rebootTakes'>
  > {
  readonly storage: PacemakerOptions['storage'];
  /** The folders on top of fixtures/pacemaker. */
  readonly overlays: readonly string[];
}
