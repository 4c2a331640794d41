import { z } from 'zod';
import { UsageError } from '../../../core/errors/errors.ts';
import { fixtureFolder, relativeToPackage } from '../../../core/package-folder.ts';
import { folder, folders } from '../../../core/schema/folder.ts';
import { preloadMiB } from '../../../core/schema/preload.ts';
import { anyValueOf } from '../../../model/scenario/system.ts';
import type { Topology } from '../../../model/scenario/topology.ts';
import { type VersionOptions, versionedRecipe } from '../../../model/scenario/versioned.ts';
import { throughProtocol } from '../clients/protocol.ts';
import { RABBITMQ } from './constants.ts';
import { cluster, PREPARED_NODES } from './modes/cluster.ts';
import { links } from './modes/link.ts';
import { linkedClusters } from './modes/linked-clusters.ts';
import type { Layout, Nodes } from './modes/nodes.ts';
import { warren } from './modes/warren.ts';
import {
  assertDurability,
  type Durability,
  type MirrorPolicy,
  mirrorPolicy,
} from './replication.ts';
import { rabbitmqVersions } from './versions.ts';

const optionsSchema = z.strictObject({
  mode: z
    .enum(['cluster', 'warren', 'shovel', 'federation'])
    .exactOptional()
    .describe(
      'warren: an active and a passive machine behind HAProxy. shovel and federation: two clusters with a link between them. Default: cluster.',
    ),
  nodes: z
    .int()
    .exactOptional()
    .describe(
      'The number of nodes in a cluster, each on its own machine: 1 to 7. Default: 3, or 1 with shovel or federation.',
    ),
  ramNodes: z
    .int()
    .exactOptional()
    .describe('How many of the last nodes keep their metadata only in memory. Default: 0.'),
  withoutFeatureFlags: z
    .array(z.string().regex(/^[\w.]+$/))
    .readonly()
    .exactOptional()
    .describe(
      'Feature flags that stay disabled, as in a cluster that was upgraded before. Default: none.',
    ),
  queues: z
    .int()
    .min(0)
    .max(2_000)
    .exactOptional()
    .describe('Further queues of the same type, at most 2,000. Default: 0, or 1 with preloadMiB.'),
  preloadMiB: preloadMiB('Messages in the further queues'),
  ackMode: z
    .enum(['on-confirm', 'on-publish', 'no-ack'])
    .exactOptional()
    .describe(
      'When the shovel or federation link acknowledges a message upstream. Default: on-confirm.',
    ),
  heartbeatSeconds: z
    .int()
    .min(1)
    .exactOptional()
    .describe(
      'The heartbeat and the connection timeout of the shovel or federation link. Default: 2.',
    ),
  queue: z
    .enum(['plain', 'quorum', 'mirrored'])
    .exactOptional()
    .describe('The queue type. Default: mirrored, or quorum in version 4, or plain with one node.'),
  policy: mirrorPolicy
    .exactOptional()
    .describe(
      'The policy of a mirrored queue. Default: mirror to all nodes, with automatic synchronisation.',
    ),
  keptPolicy: mirrorPolicy
    .exactOptional()
    .describe(
      'For a plain queue in version 4: the mirroring policy from before the upgrade. RabbitMQ keeps it and shows it with the queue, but it has no effect. Default: no policy.',
    ),
  partitionHandling: z
    .enum(['ignore', 'pause_minority', 'autoheal'])
    .exactOptional()
    .describe(
      "Overrides cluster_partition_handling in the operator's files. Default: as in the files, pause_minority in the built-in ones.",
    ),
  config: folder
    .optional()
    .describe(
      "Folder with the operator's *.conf files. Default: fixtures/rabbitmq, or fixtures/rabbitmq-4 in version 4.",
    ),
  overlays: folders
    .exactOptional()
    .describe('Folders whose files are added on top of config. Default: no overlays.'),
});

export type RabbitmqOptions = z.output<typeof optionsSchema> & VersionOptions;

/**
 * RabbitMQ with one durable queue for the workload: a mirrored queue, a quorum queue, or a plain queue
 * on one node.
 */
export const rabbitmq = versionedRecipe(rabbitmqVersions, {
  word: 'rabbitmq',
  options: optionsSchema,
  make: queueCluster,
});

function queueCluster(options: RabbitmqOptions): Topology {
  const { version = rabbitmqVersions.known[0], mode = 'cluster' } = options;
  const { policy, keptPolicy, config, overlays = [] } = options;
  const { nodes = mode === 'cluster' ? PREPARED_NODES : 1 } = options;
  const { queue = nodes === 1 ? 'plain' : undefined } = options;
  const release = releaseOf(version);
  assertOptions(options, mode, nodes);
  const durability = durabilityFor({ release, nodes, queue, policy, keptPolicy });
  const files = config ?? fixtureFolder(release.name);
  const hasKhepri =
    release.metadata === 'khepri' && !options.withoutFeatureFlags?.includes('khepri_db');
  if (hasKhepri && (options.ramNodes ?? 0) > 0) {
    throw new UsageError(`rabbitmq ramNodes: expected 0 with Khepri, found ${options.ramNodes}`, {
      hint: 'Khepri has only disc nodes. Remove it, or choose a version before 4.2.',
    });
  }
  const all = [...overlays, ...(hasKhepri ? [] : handling(options.partitionHandling))];
  const { preloadMiB = 0 } = options;
  const queues = Math.max(options.queues ?? 0, Math.sign(preloadMiB));
  const { settings, machines, speak, keeps, form, stop } = inMode(
    { image: RABBITMQ, config: files, overlays: all, count: nodes, durability, queues },
    options,
  );
  const notes = hasKhepri && { notes: () => [WITH_KHEPRI] };
  const spoken = throughProtocol((inRun) => ({ ...speak(inRun), ...notes }), keeps);
  // The modes add these.
  const states = {
    ...spoken.states,
    ...anyValueOf('link', 'power', 'streamInSync'),
  };
  return {
    name: release.name,
    settings: {
      version,
      nodes,
      ...settings,
      ...Object.fromEntries(
        Object.entries({ preloadMiB, queues }).filter(([, value]) => value > 0),
      ),
      ...factsOf(durability),
      ...(hasKhepri && { metadata: 'khepri' }),
      config: [config ?? relativeToPackage(files), ...all.map(relativeToPackage)].join(' + '),
    },
    machines,
    systems: [{ ...spoken, states, name: RABBITMQ, form, stop, preloadMiB }],
  };
}

/** The built-in files set cluster_partition_handling too, so every such run has this note. */
const WITH_KHEPRI =
  'RabbitMQ keeps its metadata in Khepri, which always needs a majority, so `partitionHandling` and cluster_partition_handling have no effect.';

/** The machines of a mode, and the settings in which it differs from the usual cluster. */
function inMode(nodes: Nodes, options: RabbitmqOptions): Layout & Pick<Topology, 'settings'> {
  const { mode = 'cluster', ackMode = 'on-confirm', heartbeatSeconds = 2 } = options;
  if (mode === 'warren') return { ...warren(nodes), settings: { mode } };
  if (mode !== 'cluster') {
    const link = { ackMode, heartbeatSeconds };
    return { ...linkedClusters(nodes, links[mode], link), settings: { mode, ...link } };
  }
  const { ramNodes = 0, withoutFeatureFlags = [] } = options;
  return {
    ...cluster(nodes, { ramNodes, withoutFeatureFlags }),
    settings: {
      ...(ramNodes > 0 && { ramNodes }),
      ...(withoutFeatureFlags.length > 0 && { withoutFeatureFlags: withoutFeatureFlags.join(' ') }),
    },
  };
}

/** The queue settings as a report shows them. */
function factsOf(durability: Durability): Readonly<Record<string, string>> {
  const { queue } = durability;
  if (queue === 'mirrored') return { queue, policy: JSON.stringify(durability.policy) };
  if (queue === 'quorum' || durability.keptPolicy === undefined) return { queue };
  return { queue, keptPolicy: JSON.stringify(durability.keptPolicy) };
}

const handling = (mode: RabbitmqOptions['partitionHandling']): readonly string[] =>
  mode === undefined ? [] : [fixtureFolder(`variants/rabbitmq-${mode.replaceAll('_', '-')}`)];

type Mode = NonNullable<RabbitmqOptions['mode']>;

/** The options that only some modes have. */
const MODES_OF: Readonly<Record<string, readonly Mode[]>> = {
  nodes: ['cluster', 'shovel', 'federation'],
  withoutFeatureFlags: ['cluster'],
  ramNodes: ['cluster'],
  queues: ['cluster'],
  ackMode: ['shovel', 'federation'],
  heartbeatSeconds: ['shovel', 'federation'],
};

function assertOptions(options: RabbitmqOptions, mode: Mode, nodes: number): void {
  const stray = Object.keys(options).find((name) => MODES_OF[name]?.includes(mode) === false);
  if (stray !== undefined) {
    throw new UsageError(
      `rabbitmq ${stray}: expected it only with the mode ${MODES_OF[stray]?.join(' or ')}, found ${mode}`,
      {
        hint: 'Remove it, or choose that mode.',
      },
    );
  }
  if (!Number.isInteger(nodes) || nodes < 1 || nodes > 7) {
    throw new UsageError(`rabbitmq nodes: expected 1 to 7, found ${nodes}`, {
      hint: 'Each node needs about 300 MiB of memory.',
    });
  }
  const { ramNodes = 0 } = options;
  if (Number.isInteger(ramNodes) && ramNodes >= 0 && ramNodes < nodes) return;
  throw new UsageError(`rabbitmq ramNodes: expected 0 to ${nodes - 1}, found ${ramNodes}`, {
    hint: 'A cluster needs at least one disc node.',
  });
}

interface DurabilityOptions {
  readonly release: Release;
  readonly nodes: number;
  readonly queue: Durability['queue'] | undefined;
  readonly policy: MirrorPolicy | undefined;
  readonly keptPolicy: MirrorPolicy | undefined;
}

const MIRROR_ALL: MirrorPolicy = { haMode: 'all', haSyncMode: 'automatic' };

/**
 * Resolves the queue options for a release. Rejects options that the release does not support or
 * would ignore.
 */
function durabilityFor({
  release: { mirrors },
  nodes,
  queue = mirrors === 'yes' ? 'mirrored' : 'quorum',
  policy,
  keptPolicy,
}: DurabilityOptions): Durability {
  if (queue === 'mirrored' && mirrors === 'no') {
    throw new UsageError('rabbitmq queue: expected quorum or plain in version 4, found mirrored', {
      hint: "Version 4 rejects ha-mode. Use queue: 'quorum', or keptPolicy for a mirroring policy left over from an upgrade.",
    });
  }
  if (queue !== 'mirrored' && policy !== undefined) {
    throw new UsageError(`rabbitmq policy: expected a mirrored queue, found ${queue}`, {
      hint: "The policy applies only to mirrors. Remove it, or use queue: 'mirrored' with version 3.13.",
    });
  }
  if (keptPolicy !== undefined && (queue !== 'plain' || mirrors === 'yes')) {
    throw new UsageError(
      `rabbitmq keptPolicy: expected a plain queue in version 4, found ${queue} in ${mirrors === 'yes' ? 'version 3' : 'version 4'}`,
      {
        hint: "For example rabbitmq({ version: '4', queue: 'plain', keptPolicy: { haMode: 'all' } }).",
      },
    );
  }
  const durability = durabilityOf(queue, policy, keptPolicy);
  assertDurability(durability, nodes);
  return durability;
}

function durabilityOf(
  queue: Durability['queue'],
  policy: MirrorPolicy = MIRROR_ALL,
  keptPolicy: MirrorPolicy | undefined,
): Durability {
  if (queue === 'mirrored') return { queue, policy };
  return queue === 'plain' ? { queue, keptPolicy } : { queue };
}

/** The differences between versions. */
interface Release {
  /** The name of its folder under fixtures/, and of its clusters. */
  readonly name: string;
  /**
   * Whether it supports mirrored queues. Version 4 has only quorum queues and single-node queues.
   */
  readonly mirrors: 'yes' | 'no';
  /** Where a new cluster keeps its metadata. */
  readonly metadata: 'mnesia' | 'khepri';
}

const releaseOf = (version: string): Release =>
  version.startsWith('3.')
    ? { name: 'rabbitmq', mirrors: 'yes', metadata: 'mnesia' }
    : {
        name: 'rabbitmq-4',
        mirrors: 'no',
        metadata: ['4', '4.1'].includes(version) ? 'mnesia' : 'khepri',
      };
