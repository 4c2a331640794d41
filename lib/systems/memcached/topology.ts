import { z } from 'zod';
import { printVersions, type Versions } from '../../core/cluster/versions.ts';
import { UsageError } from '../../core/errors/errors.ts';
import type { MissedServers, PlannedLoad } from '../../core/model/system.ts';
import type { Topology } from '../../core/model/topology.ts';
import { versionedRecipe } from '../../core/model/versioned.ts';
import { fixtureFolder, relativeToPackage } from '../../core/package-folder.ts';
import { folder, folders } from '../../core/schema/folder.ts';
import { cacheKey } from '../../protocols/cache-entries.ts';
import { memcachedCache } from '../../protocols/memcached/cache.ts';
import { hostOf } from '../../protocols/memcached/hashing.ts';
import { memcachedRedundancy } from '../../protocols/memcached/redundancy.ts';
import {
  differences,
  hashClient,
  type MemcachedClient,
} from '../../protocols/memcached/settings.ts';
import { watchMemcached } from '../../protocols/memcached/watch.ts';
import { formMemcached, stopMemcached } from './form.ts';
import { MEMCACHED } from './names.ts';
import { memcachedPlan } from './plan.ts';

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

/** The settings of the topology `memcached`; see docs/scenario-settings.md. */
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
        watch: watchMemcached,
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
