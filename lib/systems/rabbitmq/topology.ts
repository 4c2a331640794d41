import { relative } from 'node:path';
import { z } from 'zod';
import { UsageError } from '../../core/errors/errors.ts';
import type { Topology } from '../../core/model/topology.ts';
import { fixtureFolder, packageFolder } from '../../core/package-folder.ts';
import { folder, folders } from '../../core/schema/folder.ts';
import { recipe } from '../../core/schema/recipe.ts';
import { rabbitmqQueue } from './clients/queue.ts';
import { nodeHost, RABBITMQ } from './constants.ts';
import { areOneCluster, formRabbitmq, stopRabbitmq } from './form.ts';
import { rabbitmqPlan } from './plan.ts';
import { releaseOf } from './release.ts';
import { copiesOf, type Durability, mirrorPolicy } from './replication.ts';
import { durabilityFor } from './replication-options.ts';
import { rabbitmqRedundancy, watchRabbitmq } from './watch.ts';

const optionsSchema = z.strictObject({
  version: z
    .enum(['3.10', '4'])
    .exactOptional()
    .describe(
      'The RabbitMQ version. 4 means 4.0, in which only quorum queues are replicated. Default: 3.10.',
    ),
  nodes: z
    .literal(3)
    .exactOptional()
    .describe(
      'The number of machines, each with one node. The image has a three-node cluster. Default: 3.',
    ),
  queue: z
    .enum(['plain', 'quorum', 'mirrored'])
    .exactOptional()
    .describe('The queue type. Default: mirrored, or quorum in version 4.'),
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

export type RabbitmqOptions = z.output<typeof optionsSchema>;

/**
 * A RabbitMQ cluster with one durable queue: a mirrored queue, a quorum queue, or a plain queue on
 * one node.
 */
export const rabbitmq = recipe({ word: 'rabbitmq', options: optionsSchema, make: queueCluster });

function queueCluster({
  version = '3.10',
  nodes = 3,
  queue,
  policy,
  keptPolicy,
  partitionHandling,
  config,
  overlays = [],
}: RabbitmqOptions): Topology {
  const release = releaseOf(version);
  assertNodes(nodes);
  const durability = durabilityFor({ release, nodes, queue, policy, keptPolicy });
  const files = config ?? fixtureFolder(release.name);
  const all = [...overlays, ...handling(partitionHandling)];
  return {
    name: release.name,
    settings: {
      version,
      nodes,
      ...factsOf(durability),
      config: [config ?? relativeToPackage(files), ...all.map(relativeToPackage)].join(' + '),
    },
    machines: Array.from({ length: nodes }, (_, index) => ({
      name: nodeHost(index + 1),
      services: [
        rabbitmqPlan({ image: release.name, config: files, overlays: all, number: index + 1 }),
      ],
    })),
    systems: [
      {
        name: RABBITMQ,
        form: formRabbitmq,
        stop: stopRabbitmq,
        watch: watchRabbitmq,
        redundancy: rabbitmqRedundancy(copiesOf(durability, nodes)),
        redundancyWithoutLoad: areOneCluster,
        vocabularies: { queue: rabbitmqQueue(durability) },
      },
    ],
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

/** A path relative to the project folder. */
const relativeToPackage = (path: string): string => relative(packageFolder, path);

function assertNodes(nodes: number): void {
  if (nodes === 3) return;
  throw new UsageError(`rabbitmq nodes: expected 3, found ${nodes}`, {
    hint: 'The images contain the data of a three-node cluster, which make-seed creates.',
  });
}
