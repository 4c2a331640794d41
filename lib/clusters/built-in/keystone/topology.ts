import { z } from 'zod';
import { UsageError } from '../../../core/errors/errors.ts';
import { fixtureFolder, relativeToPackage } from '../../../core/package-folder.ts';
import { folder, folders } from '../../../core/schema/folder.ts';
import type { Host } from '../../../model/cluster/machine.ts';
import { printVersions, pythonVersion, type Versions } from '../../../model/cluster/versions.ts';
import type { ServicePlan, Topology } from '../../../model/scenario/topology.ts';
import { versionedRecipe } from '../../../model/scenario/versioned.ts';
import {
  keystoneHeldTokens,
  keystoneTokens,
} from '../../../protocols/openstack/keystone/tokens.ts';
import {
  KEYSTONE_STATES,
  keystoneRedundancy,
} from '../../../protocols/openstack/keystone/watch.ts';
import { listFolder } from '../../config-files/list-folder.ts';
import { identityAt, logIn } from './clients/login.ts';
import { keystoneProjects } from './clients/projects.ts';
import { formKeystone, stopKeystone } from './form.ts';
import { type KeyRotation, keyEnvironment, keyRotationOptions } from './key-rotation.ts';
import { API_PORT, databaseAccount, KEYSTONE } from './names.ts';
import { watchKeystone } from './watch.ts';

const optionsSchema = z.strictObject({
  nodes: z.int().exactOptional().describe('The number of machines that run Keystone. Default: 3.'),
  config: folder
    .optional()
    .describe('Folder with keystone.conf and uwsgi.ini. Default: fixtures/keystone.'),
  overlays: folders
    .exactOptional()
    .describe('Folders whose files override those in config. Default: no overlays.'),
  ...keyRotationOptions.shape,
});

/** Options that a scenario file cannot express. */
interface CodeOnlyOptions {
  /**
   * The database address for a machine's Keystone, as `host` or `host:port`. Default: the same
   * machine.
   */
  readonly database: (self: Host, all: readonly Host[]) => string;
  /** The memcached servers, as `host:port`. Default: none, which disables the cache. */
  readonly memcached: (self: Host, all: readonly Host[]) => readonly string[];
  /** The endpoints that clients try in order, as `host` or `host:port`. Default: every machine. */
  readonly endpoints: (machines: readonly Host[]) => readonly string[];
  /** The database replica for a machine's final read. Default: the one on that machine. */
  readonly copy: (self: Host) => string;
}

/** The settings of the topology `keystone`; see docs/reference/scenario-settings.md. */
export type KeystoneOptions = z.output<typeof optionsSchema> & Partial<CodeOnlyOptions>;

const versions: Versions = {
  program: 'Keystone',
  image: KEYSTONE,
  known: ['22'],
  ask: printVersions({ Keystone: pythonVersion('keystone') }),
};

/**
 * OpenStack's identity service: any number of identical nodes that keep all state in one database.
 * The database is a separate system, on the same machines or on others.
 */
export const keystone = versionedRecipe(versions, {
  word: 'keystone',
  options: optionsSchema,
  make: keystones,
});

function keystones({
  nodes = 3,
  config,
  overlays = [],
  database = ({ address }) => address,
  memcached = () => [],
  endpoints = (machines) => machines.map(({ address }) => address),
  copy = ({ address }) => address,
  ...rotation
}: KeystoneOptions): Topology {
  assertNodes(nodes);
  const files = config ?? fixtureFolder(KEYSTONE);
  return {
    name: KEYSTONE,
    settings: {
      nodes,
      ...rotation,
      config: [files, ...overlays].map(relativeToPackage).join(' + '),
    },
    machines: Array.from({ length: nodes }, (_, index) => ({
      name: `${KEYSTONE}-${index + 1}`,
      services: [
        keystonePlan({ config: files, overlays, database, memcached, number: index + 1, rotation }),
      ],
    })),
    systems: [
      {
        name: KEYSTONE,
        form: formKeystone,
        stop: stopKeystone,
        parts: { nodes: [KEYSTONE], proxies: ['haproxy'] },
        watch: watchKeystone,
        states: KEYSTONE_STATES,
        minPollIntervalMs: 1_000,
        redundancy: keystoneRedundancy,
        roles: [],
        dataModels: {
          set: keystoneProjects({ endpoints, copy }),
          'held-tokens': keystoneHeldTokens(identityAt(endpoints)),
          requests: keystoneTokens(identityAt(endpoints), logIn),
        },
      },
    ],
  };
}

function assertNodes(nodes: number): void {
  if (Number.isInteger(nodes) && nodes >= 1 && nodes <= 7) return;
  throw new UsageError(`keystone nodes: expected 1 to 7, found ${nodes}`, {
    hint: 'Keystone nodes are independent, so two are enough to survive the loss of one.',
  });
}

interface KeystonePlanOptions {
  /** Folder with the operator's keystone.conf and uwsgi.ini. */
  readonly config: string;
  /** Folders whose files override those in `config`. */
  readonly overlays: readonly string[];
  /** Where its database is, as `host` or `host:port`. */
  readonly database: (self: Host, all: readonly Host[]) => string;
  /** Its memcached servers, as `host:port`. An empty list disables the cache. */
  readonly memcached: (self: Host, all: readonly Host[]) => readonly string[];
  /** The node number, from 1. The first node seeds an empty database. */
  readonly number: number;
  readonly rotation: KeyRotation;
}

const FILES = ['keystone.conf', 'uwsgi.ini'];

/**
 * The service plan for Keystone. Run-specific settings are passed as oslo.config environment
 * variables.
 */
function keystonePlan({
  config,
  overlays,
  database,
  memcached,
  number,
  rotation,
}: KeystonePlanOptions): ServicePlan {
  assertFiles(config);
  const keysOf = keyEnvironment(rotation);
  const { user, password, database: schema } = databaseAccount;
  return {
    name: KEYSTONE,
    system: KEYSTONE,
    image: KEYSTONE,
    port: API_PORT,
    environment: (self, all) => ({
      KEYSTONE_ADDRESS: self.address,
      KEYSTONE_SEEDS: number === 1 ? 'yes' : 'no',
      OS_DATABASE__CONNECTION: `mysql+pymysql://${user}:${password}@${database(self, all)}/${schema}`,
      ...keysOf(self),
      ...cacheAt(memcached(self, all)),
    }),
    config: { folder: config, overlays, target: '/etc/keystone' },
    data: [],
    arguments: () => [],
    memoryMiB: 320,
  };
}

const cacheAt = (servers: readonly string[]): Readonly<Record<string, string>> =>
  servers.length === 0
    ? { OS_CACHE__ENABLED: 'false' }
    : { OS_CACHE__MEMCACHE_SERVERS: servers.join(',') };

function assertFiles(folder: string): void {
  const found = namesIn(folder);
  const missing = FILES.filter((name) => !found.includes(name));
  if (missing.length === 0) return;
  throw new UsageError(
    `keystone config: expected ${FILES.join(' and ')} in ${folder}, missing: ${missing.join(', ')}`,
    { hint: 'fixtures/keystone is an example.' },
  );
}

const namesIn = (folder: string): readonly string[] =>
  listFolder('keystone', folder, () => `expected a folder of files, but ${folder} is not a folder`);
