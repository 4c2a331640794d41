import { z } from 'zod';
import { allAfterSettled } from '../../../core/async/all-after-settled.ts';
import { UsageError } from '../../../core/errors/errors.ts';
import { fixtureFolder, relativeToPackage } from '../../../core/package-folder.ts';
import { folder, folders } from '../../../core/schema/folder.ts';
import type { Machine } from '../../../model/cluster/machine.ts';
import { printVersions, type Versions } from '../../../model/cluster/versions.ts';
import {
  servicesOf,
  startUnlessRunning,
  stopIfRunning,
  untilRedundant,
} from '../../../model/scenario/forming.ts';
import type { FormOptions, MissedServers, PlannedLoad } from '../../../model/scenario/system.ts';
import type { ServicePlan, Topology } from '../../../model/scenario/topology.ts';
import { versionedRecipe } from '../../../model/scenario/versioned.ts';
import { memcachedCache } from '../../../protocols/memcached/cache.ts';
import { hostOf } from '../../../protocols/memcached/client.ts';
import { MEMCACHED_PORT } from '../../../protocols/memcached/commands.ts';
import {
  differences,
  hashClient,
  type MemcachedClient,
} from '../../../protocols/memcached/settings.ts';
import {
  MEMCACHED_STATES,
  memcachedRedundancy,
  watchMemcached,
} from '../../../protocols/memcached/watch.ts';
import { cacheKey } from '../../../protocols/operations.ts';
import { listFolder } from '../../config-files/list-folder.ts';
import { MEMCACHED } from './names.ts';

const optionsSchema = z.strictObject({
  nodes: z
    .int()
    .exactOptional()
    .describe('The number of servers, each on its own machine. Default: 3.'),
  config: folder
    .optional()
    .describe("Folder with the operator's memcached.conf. Default: fixtures/memcached."),
  overlays: folders
    .exactOptional()
    .describe('Folders whose files override those in config. Default: no overlays.'),
  client: differences
    .exactOptional()
    .describe(
      "How clients treat a server that does not respond. Default: like pymemcache's HashClient.",
    ),
});

/** The settings of the topology `memcached`; see docs/reference/scenario-settings.md. */
export type MemcachedOptions = z.output<typeof optionsSchema>;

const versions: Versions = {
  program: 'memcached',
  image: MEMCACHED,
  known: ['1.6'],
  ask: printVersions({ memcached: 'memcached --version' }),
};

/** memcached: independent servers, and clients that choose a server by key. */
export const memcached = versionedRecipe(versions, {
  word: 'memcached',
  options: optionsSchema,
  make: servers,
});

function servers({ nodes = 3, config, overlays = [], client }: MemcachedOptions): Topology {
  assertNodes(nodes);
  const clients = { ...hashClient, ...client };
  assertClient(clients);
  const plan = memcachedPlan({ config: config ?? fixtureFolder(MEMCACHED), overlays });
  return {
    name: MEMCACHED,
    settings: {
      nodes,
      config: [config ?? 'fixtures/memcached', ...overlays.map(relativeToPackage)].join(' + '),
      ...clients,
    },
    machines: Array.from({ length: nodes }, (_, index) => ({
      name: `${MEMCACHED}-${index + 1}`,
      services: [plan],
    })),
    systems: [
      {
        name: MEMCACHED,
        form: formMemcached,
        stop: stopMemcached,
        parts: { nodes: [MEMCACHED], areAlike: true },
        watch: watchMemcached,
        states: MEMCACHED_STATES,
        redundancy: memcachedRedundancy,
        roles: [],
        dataModels: { cache: { ...memcachedCache(clients), misses: missedServers } },
      },
    ],
  };
}

function assertNodes(nodes: number): void {
  if (Number.isInteger(nodes) && nodes >= 1 && nodes <= 7) return;
  throw new UsageError(`memcached nodes: expected a whole number from 1 to 7, found ${nodes}`, {
    hint: 'A control plane has three: one on each controller.',
  });
}

function assertClient({ hashing, allDead, ...numbers }: MemcachedClient): void {
  for (const [name, value] of Object.entries(numbers)) {
    if (Number.isFinite(value) && value >= 0) continue;
    throw new UsageError(`memcached client: expected ${name} to be 0 or more, found ${value}`, {
      hint: 'All but retryAttempts are milliseconds.',
    });
  }
}

/** The servers to which the clients give none of the workload's keys. */
function missedServers({ settings, machines }: PlannedLoad): MissedServers | undefined {
  const idle = new Set(machines);
  for (let key = 0; key < Number(settings['keys']) && idle.size > 0; key += 1)
    idle.delete(hostOf(cacheKey(settings, key), machines) ?? '');
  if (idle.size === 0) return undefined;
  return {
    machines: [...idle],
    because: 'the clients hash all of its keys to other servers',
    hint: 'Give the workload more keys.',
  };
}

const FORM_WITHIN_MS = 20_000;
const STOP_WITHIN_MS = 10_000;

/** Starts all stopped servers at once. They are independent of each other. */
export async function formMemcached(
  machines: readonly Machine[],
  options: FormOptions,
): Promise<void> {
  const services = servicesOf(machines, MEMCACHED, [MEMCACHED]);
  await allAfterSettled(services.map(startUnlessRunning));
  options.progress(`waiting for ${machines.length} memcached servers to respond`);
  await untilRedundant(
    'every memcached responds',
    machines,
    { watch: watchMemcached, redundancy: memcachedRedundancy },
    { ...options, services, everyMs: 20, withinMs: FORM_WITHIN_MS },
  );
}

async function stopMemcached(
  machines: readonly Machine[],
  { progress }: FormOptions,
): Promise<void> {
  progress('stopping every memcached');
  await allAfterSettled(
    servicesOf(machines, MEMCACHED, [MEMCACHED]).map((service) =>
      stopIfRunning(service, STOP_WITHIN_MS),
    ),
  );
}

interface MemcachedPlanOptions {
  /** Folder with the operator's memcached.conf. */
  readonly config: string;
  /**
   * Folders whose files override those in `config`. memcached-*.conf files are read too, and take
   * precedence.
   */
  readonly overlays: readonly string[];
}

/**
 * The service plan for one server. It keeps everything in memory, and is independent of the others.
 */
function memcachedPlan({ config, overlays }: MemcachedPlanOptions): ServicePlan {
  assertFile(config);
  return {
    name: MEMCACHED,
    system: MEMCACHED,
    image: MEMCACHED,
    port: MEMCACHED_PORT,
    environment: () => ({}),
    config: { folder: config, overlays, target: '/etc/memcached' },
    data: [],
    arguments: () => ['memcached-node'],
    memoryMiB: 80,
  };
}

function assertFile(folder: string): void {
  const found = namesIn(folder);
  if (found.includes('memcached.conf')) return;
  throw new UsageError(
    `memcached config: expected a folder with memcached.conf, found ${found.join(', ') || 'nothing'} in ${folder}`,
    { hint: 'fixtures/memcached is an example.' },
  );
}

const namesIn = (folder: string): readonly string[] =>
  listFolder(
    'memcached',
    folder,
    () => `expected a folder with memcached.conf, but ${folder} is not a folder`,
  );
