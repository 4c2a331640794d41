import { listFolder } from '../../configuration/text/list-folder.ts';
import type { Host } from '../../core/cluster/machine.ts';
import { UsageError } from '../../core/errors/errors.ts';
import type { ServicePlan } from '../../core/model/topology.ts';
import { type KeyRotation, keyEnvironment } from './key-rotation.ts';
import { API_PORT, databaseAccount, KEYSTONE } from './names.ts';

export interface KeystonePlanOptions {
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
export function keystonePlan({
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
