import { relative } from 'node:path';
import { z } from 'zod';
import { allAfterSettled } from '../../../core/async/all-after-settled.ts';
import { UsageError } from '../../../core/errors/errors.ts';
import { fixtureFolder, packageFolder } from '../../../core/package-folder.ts';
import { folder, folders } from '../../../core/schema/folder.ts';
import { preloadMiB } from '../../../core/schema/preload.ts';
import { recipe } from '../../../core/schema/recipe.ts';
import type { Machine } from '../../../model/cluster/machine.ts';
import { after, beside } from '../../../model/scenario/combine-topologies.ts';
import {
  servicesOf,
  startUnlessRunning,
  stopIfRunning,
  untilRedundant,
} from '../../../model/scenario/forming.ts';
import type { FormOptions } from '../../../model/scenario/system.ts';
import type { ServicePlan, Topology } from '../../../model/scenario/topology.ts';
import { listFolder } from '../../config-files/list-folder.ts';
import { osloParser } from '../../config-files/oslo.ts';
import { RABBITMQ } from '../rabbitmq/constants.ts';
import { rabbitmq } from '../rabbitmq/topology.ts';
import { messagingProcedures } from './clients/rpc.ts';
import { CALLERS, LINES_PORT, MESSAGING, serverNamed } from './names.ts';
import { MESSAGING_STATES, messagingRedundancy, watchMessaging } from './watch.ts';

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

/** The settings of the topology `messaging`; see docs/reference/scenario-settings.md. */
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
  const brokers = broker.machines.map(({ name }) => `${name}/${RABBITMQ}`);
  return beside(
    MESSAGING,
    after([], { ...broker, name: RABBITMQ }),
    after(
      [RABBITMQ],
      serversAndCallers({ ...options, layers: overlays[MESSAGING] ?? [], brokers }),
    ),
  );
}

interface ServersOptions extends Omit<MessagingOptions, 'overlays'> {
  readonly layers: readonly string[];
  /** As `machine/service`. */
  readonly brokers: readonly string[];
}

function serversAndCallers({
  servers = 2,
  config,
  layers,
  brokers,
  synRetries,
}: ServersOptions): Topology {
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
        // A fanout is answered by the broker alone.
        parts: { nodes: ['server', ...brokers] },
        watch: watchMessaging,
        states: MESSAGING_STATES,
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

const FORM_WITHIN_MS = 60_000;
/** images/messaging kills a stopping server after 5 s if it cannot reach its broker. */
const STOP_WITHIN_MS = 10_000;

/** Starts all stopped services at once, and waits until every server replies to a ping. */
async function formMessaging(machines: readonly Machine[], options: FormOptions): Promise<void> {
  const services = servicesOf(machines, MESSAGING, ['server', 'callers']);
  await allAfterSettled(services.map(startUnlessRunning));
  options.progress('waiting for the RPC servers');
  await untilRedundant(
    'every RPC server replies to a ping',
    machines,
    { watch: watchMessaging, redundancy: messagingRedundancy },
    { ...options, services, withinMs: FORM_WITHIN_MS },
  );
}

/** Stops the callers first, so that the servers have no work left. */
async function stopMessaging(
  machines: readonly Machine[],
  { progress }: FormOptions,
): Promise<void> {
  for (const name of ['callers', 'server']) {
    progress(`stopping every ${name}`);
    await allAfterSettled(
      servicesOf(machines, MESSAGING, [name]).map((service) =>
        stopIfRunning(service, STOP_WITHIN_MS),
      ),
    );
  }
}

interface MessagingPlanOptions {
  /** Folder with the operator's *.conf files. */
  readonly config: string;
  /** Folders whose files override those in `config`. */
  readonly overlays: readonly string[];
  /** How often the machine resends an unanswered SYN. Undefined keeps the kernel's default. */
  readonly synRetries: number | undefined;
}

/** An RPC server. It is named after its machine, and records the requests that it executes. */
function serverPlan(options: MessagingPlanOptions): ServicePlan {
  return {
    ...planOf('server', options),
    environment: ({ name }) => ({ MESSAGING_NAME: name }),
    data: ['/var/lib/messaging'],
  };
}

/** The callers' own machine: oslo.messaging behind a TCP port. */
const callersPlan = (options: MessagingPlanOptions): ServicePlan => ({
  ...planOf('callers', options),
  environment: (_, all) => ({
    MESSAGING_SERVERS: all
      .map(({ name }) => name)
      .filter((name) => name !== CALLERS)
      .join(','),
  }),
  data: [],
});

function planOf(
  name: 'server' | 'callers',
  { config, overlays, synRetries }: MessagingPlanOptions,
): Omit<ServicePlan, 'environment' | 'data'> {
  assertConfiguration(config);
  return {
    name,
    system: MESSAGING,
    image: MESSAGING,
    port: LINES_PORT,
    config: { folder: config, overlays, target: '/etc/messaging', parse: osloParser(['*.conf']) },
    arguments: () => [`rpc-${name}.py`],
    memoryMiB: 80,
    ...(synRetries === undefined
      ? {}
      : { sysctls: { 'net.ipv4.tcp_syn_retries': `${synRetries}` } }),
  };
}

function assertConfiguration(folder: string): void {
  const found = namesIn(folder);
  if (found.some((name) => name.endsWith('.conf'))) return;
  throw new UsageError(
    `messaging config: expected a folder with *.conf files, found ${found.join(', ') || 'nothing'} in ${folder}`,
    { hint: 'fixtures/messaging is an example.' },
  );
}

const namesIn = (folder: string): readonly string[] =>
  listFolder('messaging', folder, () => `expected a folder, but ${folder} is not a folder`);
