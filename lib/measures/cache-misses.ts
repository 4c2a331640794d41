import { counting } from './counting.ts';

/** Counts the fetches that did not find a previously stored entry. */
export const cacheMisses = counting('missed', {
  name: 'cache-misses',
  kind: 'timing',
  meaning: 'fetches that did not find a previously stored entry',
});
