import type { Recovery } from '../../core/product/recovery.ts';

const OSLO_CACHE = 'https://docs.openstack.org/oslo.cache/latest/configuration/index.html';

/**
 * Keystone has no failover of its own. It waits for its database and its proxy, and then for its
 * timeouts.
 */
export const keystoneRecovery: Recovery = {
  paths: [],
  timers: [
    {
      matchesKnob: /^memcache_socket_timeout/,
      program: 'keystone',
      name: 'memcache_socket_timeout',
      advice: {
        values: ['1'],
        risk: 'A memcached that responds more slowly counts as dead, and Keystone queries the database instead.',
        source: OSLO_CACHE,
      },
    },
  ],
};
