import { relative } from 'node:path';
import { z } from 'zod';
import { UsageError } from '../../core/errors/errors.ts';
import { after, beside } from '../../core/model/combine-topologies.ts';
import type { Topology } from '../../core/model/topology.ts';
import { fixtureFolder, packageFolder } from '../../core/package-folder.ts';
import { folder, folders } from '../../core/schema/folder.ts';
import { preloadMiB } from '../../core/schema/preload.ts';
import { recipe } from '../../core/schema/recipe.ts';
import { RABBITMQ } from '../rabbitmq/constants.ts';
import { areOneCluster } from '../rabbitmq/form.ts';
import { rabbitmq } from '../rabbitmq/topology.ts';
import { messagingProcedures } from './clients/rpc.ts';
import { formMessaging, stopMessaging } from './form.ts';
import { CALLERS, MESSAGING, serverNamed } from './names.ts';
import { callersPlan, serverPlan } from './plan.ts';
import { messagingRedundancy, watchMessaging } from './watch.ts';

const optionsSchema = z.strictObject({
  servers: z
    .int()
    .exactOptional()
    .describe('The number of RPC servers, each on its own machine. Default: 2.'),
  preloadMiB: preloadMiB('Messages in a further queue of RabbitMQ'),
  config: folder
    .optional()
    .describe(
      "Folder with the operator's *.conf files for oslo.messaging. Default: fixtures/messaging.",
    ),
  overlays: z
    .record(z.string(), folders)
    .exactOptional()
    .describe(
      'Folders whose files override the defaults, by system: messaging, rabbitmq. Default: no overlays.',
    ),
  version: z.string().exactOptional().describe('The version of RabbitMQ. Default: 3.13.'),
  synRetries: z
    .int()
    .exactOptional()
    .describe(
      'net.ipv4.tcp_syn_retries on servers and callers: how often an unanswered SYN is resent. Default: 6.',
    ),
});

/** The settings of the topology `messaging`; see docs/scenario-settings.md. */
export type MessagingOptions = z.output<typeof optionsSchema>;

/**
 * OpenStack RPC: servers and callers that use oslo.messaging, and the RabbitMQ cluster between
 * them.
 */
export const messaging = recipe({ word: MESSAGING, options: optionsSchema, make: overRabbitmq });

function overRabbitmq({
  overlays = {},
  version,
  preloadMiB = 0,
  ...options
}: MessagingOptions): Topology {
  const broker = rabbitmq({
    overlays: overlays[RABBITMQ] ?? [],
    preloadMiB,
    ...(version && { version }),
  });
  // The queue of RabbitMQ's own workloads is not used here.
  const systems = broker.systems.map((system) => ({ ...system, redundancy: areOneCluster }));
  return beside(
    MESSAGING,
    after([], { ...broker, name: RABBITMQ, systems }),
    after([RABBITMQ], serversAndCallers({ ...options, layers: overlays[MESSAGING] ?? [] })),
  );
}

interface ServersOptions extends Omit<MessagingOptions, 'overlays'> {
  readonly layers: readonly string[];
}

function serversAndCallers({ servers = 2, config, layers, synRetries }: ServersOptions): Topology {
  assertServers(servers);
  const files = config ?? fixtureFolder(MESSAGING);
  const options = { config: files, overlays: layers, synRetries };
  return {
    name: MESSAGING,
    settings: {
      servers,
      ...(synRetries === undefined ? {} : { synRetries }),
      config: [files, ...layers].map((path) => relative(packageFolder, path)).join(' + '),
    },
    machines: [
      ...Array.from({ length: servers }, (_, index) => ({
        name: serverNamed(index + 1),
        services: [serverPlan(options)],
      })),
      { name: CALLERS, services: [callersPlan(options)] },
    ],
    systems: [
      {
        name: MESSAGING,
        form: formMessaging,
        stop: stopMessaging,
        watch: watchMessaging,
        redundancy: messagingRedundancy,
        roles: [],
        dataModels: { rpc: messagingProcedures() },
      },
    ],
  };
}

function assertServers(servers: number): void {
  if (Number.isInteger(servers) && servers >= 1 && servers <= 7) return;
  throw new UsageError(`messaging servers: expected a whole number from 1 to 7, found ${servers}`, {
    hint: 'The servers are identical. Two are enough to show that only one has stopped responding.',
  });
}
