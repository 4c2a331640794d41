import { z } from 'zod';
import { UsageError } from '../../../core/errors/errors.ts';
import { fixtureFolder, relativeToPackage } from '../../../core/package-folder.ts';
import { folder, folders } from '../../../core/schema/folder.ts';
import { preloadMiB } from '../../../core/schema/preload.ts';
import type { Topology } from '../../../model/scenario/topology.ts';
import { versionedRecipe } from '../../../model/scenario/versioned.ts';
import { throughProtocol } from '../clients/protocol.ts';
import { REDIS, redisVersions } from './constants.ts';
import { formRedis, stopRedis } from './form.ts';
import { sentinelPlan, serverPlan } from './plan.ts';
import { redisProtocol } from './protocol.ts';

const optionsSchema = z.strictObject({
  replicas: z
    .int()
    .exactOptional()
    .describe('The number of replicas, each on its own machine. Default: 2.'),
  sentinels: z
    .int()
    .exactOptional()
    .describe(
      'The number of machines that also run a sentinel, starting with the first. Default: 3.',
    ),
  quorum: z
    .int()
    .optional()
    .describe(
      "Overrides the quorum in the operator's sentinel.conf. Default: as in the file, 2 in the built-in one.",
    ),
  hostnames: z
    .boolean()
    .exactOptional()
    .describe(
      'Whether servers and sentinels know each other by host name (resolve-hostnames, announce-hostnames). Default: false.',
    ),
  preloadMiB: preloadMiB('String keys'),
  config: folder
    .optional()
    .describe("Folder with the operator's redis.conf and sentinel.conf. Default: fixtures/redis."),
  overlays: folders
    .exactOptional()
    .describe('Folders whose files are added on top of config. Default: no overlays.'),
  rejoin: z
    .enum(['as-it-was', 'ask-sentinels'])
    .exactOptional()
    .describe(
      'How a restarted server chooses its role: from its own configuration file, or by first querying the sentinels of the other machines. Default: as-it-was.',
    ),
  clients: z
    .enum(['sentinel', 'direct'])
    .exactOptional()
    .describe(
      'How clients find the primary: sentinel queries the sentinels; direct tries each server until one is the primary. Default: sentinel.',
    ),
});

/** The settings of the topology `redisSentinel`; see docs/reference/scenario-settings.md. */
export type RedisSentinelOptions = z.output<typeof optionsSchema>;

/**
 * Redis with Sentinel: one primary accepts writes, replicas follow it, and sentinels handle
 * failover.
 */
export const redisSentinel = versionedRecipe(redisVersions, {
  word: 'redis-sentinel',
  options: optionsSchema,
  make: redisGroup,
});

function redisGroup({
  replicas = 2,
  sentinels = 3,
  quorum,
  hostnames = false,
  preloadMiB = 0,
  config,
  overlays = [],
  rejoin = 'as-it-was',
  clients = 'sentinel',
}: RedisSentinelOptions): Topology {
  const servers = replicas + 1;
  assertCount('replicas', replicas, 1, 6);
  assertCount('sentinels', sentinels, 1, servers);
  if (quorum !== undefined) assertCount('quorum', quorum, 1, sentinels);
  const files = config ?? fixtureFolder(REDIS);
  const layers = [...overlays, ...(hostnames ? [fixtureFolder('variants/redis-hostnames')] : [])];
  const group = {
    config: files,
    overlays: layers,
    sentinels,
    quorum,
    rejoin,
    hostnames,
  };
  return {
    name: REDIS,
    settings: {
      replicas,
      sentinels,
      quorum: quorum ?? 'as configured',
      config: [config ?? 'fixtures/redis', ...layers.map(relativeToPackage)].join(' + '),
      rejoin,
      clients,
      ...(preloadMiB > 0 && { preloadMiB }),
    },
    machines: Array.from({ length: servers }, (_, index) => ({
      name: `${REDIS}-${index + 1}`,
      services: [serverPlan(group), ...(index < sentinels ? [sentinelPlan(group)] : [])],
    })),
    systems: [
      {
        ...throughProtocol((machines) => redisProtocol(machines, clients)),
        name: REDIS,
        form: formRedis,
        stop: stopRedis,
        parts: { nodes: [REDIS] },
        preloadMiB,
      },
    ],
  };
}

function assertCount(name: string, value: number, least: number, most: number): void {
  if (Number.isInteger(value) && value >= least && value <= most) return;
  throw new UsageError(
    `redis ${name}: expected a whole number from ${least} to ${most}, found ${value}`,
    {
      hint: 'Each sentinel needs a machine with a server, and the quorum cannot exceed the number of sentinels.',
    },
  );
}
