import { isLess, whyUntestable } from '../../../configuration/text/untestable-settings.ts';

/** Settings whose effect no run tests. Source: `memcached -h`. */
export const untestedMemcachedSettings = whyUntestable([
  {
    names: /^-M$/,
    why: 'no run fills the cache: with -M a full cache rejects new items, without it the least recently used are evicted',
  },
  {
    names: /^-m$/,
    isRisky: isLess,
    why: 'no run fills the cache: a smaller one evicts entries sooner',
  },
]);
