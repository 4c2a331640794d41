import { isLess, whyUntestable } from '../../../configuration/text/untestable-settings.ts';

/** redis.conf of 7.0, "MEMORY MANAGEMENT" */
export const untestedRedisSettings = whyUntestable([
  {
    names: /^(maxmemory-(policy|samples|eviction-tenacity)|lfu-.+)$/,
    why: 'no run fills a server’s memory; a full server rejects writes with noeviction, and evicts keys with other policies',
  },
  {
    names: /^maxmemory$/,
    isRisky: (after, before) => after > 0 && isLess(after, before),
    why: 'no run fills a server’s memory; above this limit it rejects writes or evicts keys',
  },
]);
