import { recipe } from '../core/recipe.ts';
import type { Workload } from '../core/workload.ts';
import { type LoadOptions, load, loadOptions } from './load.ts';

/** Starts servers: good when one is ACTIVE. */
export const servers = recipe({
  word: 'servers',
  options: loadOptions,
  make: orders('servers', 'nova-api'),
});

/** Makes volumes: good when one is available. */
export const volumes = recipe({
  word: 'volumes',
  options: loadOptions,
  make: orders('volumes', 'cinder-api'),
});

/** Makes ports of a network. */
export const ports = recipe({
  word: 'ports',
  options: loadOptions,
  make: orders('ports', 'neutron-api'),
});

/** Uploads images: good when one was read back, byte by byte. */
export const images = recipe({
  word: 'images',
  options: loadOptions,
  make: orders('images', 'glance-api'),
});

/**
 * Users who order things of an API of OpenStack, each under a number of its own, and wait until they are done. What was
 * accepted must be done in the end.
 *
 * A server takes all services together about a second of a processor, so the pace is slow: one order in 4 s.
 */
function orders(name: string, on: string): (options: LoadOptions) => Workload {
  return (options) =>
    load(
      { on, vocabulary: 'orders', operation: (id) => ({ f: 'order', value: id }) },
      { name, ratePerSecond: 0.25, lanes: 1, deadlineMs: 12_000, ...options },
    );
}
