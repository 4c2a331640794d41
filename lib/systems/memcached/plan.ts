import { listFolder } from '../../configuration/text/list-folder.ts';
import { UsageError } from '../../core/errors/errors.ts';
import type { ServicePlan } from '../../core/model/topology.ts';
import { MEMCACHED_PORT } from '../../protocols/memcached/commands.ts';
import { MEMCACHED } from './names.ts';

export interface MemcachedPlanOptions {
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
export function memcachedPlan({ config, overlays }: MemcachedPlanOptions): ServicePlan {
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
