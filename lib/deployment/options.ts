import { z } from 'zod';
import { duration } from '../core/schema/duration.ts';
import { file } from '../core/schema/folder.ts';
import { protocolSchemas } from '../protocols/index.ts';
import { names } from '../protocols/options.ts';
import { ownClient } from './client/protocol.ts';

const systemSchema = z.discriminatedUnion('protocol', [...protocolSchemas, ownClient.options]);

const machineSchema = z.strictObject({
  services: names.describe('Its services, or single replicas such as redis-2.'),
  address: z
    .string()
    .exactOptional()
    .describe(
      'Its address for host networking, such as 10.0.0.11/24. Default: a free private one.',
    ),
  interface: z
    .string()
    .exactOptional()
    .describe('The name of its network interface. Default: eth0.'),
  sysctls: z
    .record(z.string(), z.union([z.string(), z.number()]))
    .exactOptional()
    .describe('Its net.* kernel settings. Default: those of Docker.'),
});

export const optionsSchema = z.strictObject({
  files: z
    .array(file)
    .min(1)
    .readonly()
    .describe('The Compose files. Later ones override earlier ones, as with -f.'),
  envFiles: z
    .array(file)
    .readonly()
    .exactOptional()
    .describe('Files with variables, as with --env-file. Default: .env.'),
  profiles: names
    .exactOptional()
    .describe('The profiles to enable. Default: those in COMPOSE_PROFILES.'),
  machines: z
    .record(z.string().regex(/^[a-zA-Z0-9][\w-]*$/), machineSchema)
    .exactOptional()
    .describe(
      'Machines with several containers, by name; see docs/compose.md. Default: each container is a machine.',
    ),
  systems: z
    .record(z.string().regex(/^[a-z][a-z0-9-]*$/), systemSchema)
    .describe(
      'The clusters in the project, by the name that workloads and targets use; see docs/compose.md.',
    ),
  afterUp: file
    .exactOptional()
    .describe(
      'A shell script that forms the clusters after `docker compose up`; see docs/init.md. Default: no script.',
    ),
  operatorStarts: names
    .exactOptional()
    .describe(
      'Services without a restart policy that are started after a boot, as an operator would. Default: they stay down.',
    ),
  startWithin: duration
    .exactOptional()
    .describe(
      'The time for the containers to become healthy, and again for each cluster to form. Default: 120 s.',
    ),
});

export type ComposeOptions = z.output<typeof optionsSchema>;

const BY_REFERENCE =
  'expected $VARIABLE, { secret: name }, { file: path } or { option: name }; a password itself would be stored with each run';

/** Why a password is refused; undefined if it is a reference. The message does not quote it. */
export const whyNoReference = (given: unknown): string | undefined =>
  typeof given === 'string' && !/^\$\{?\w+\}?$/.test(given) ? BY_REFERENCE : undefined;
