import { countingMeasure } from '../data-models/counting-measure.ts';

/** Counts the fetches that did not find a previously stored entry. */
export const cacheMisses = countingMeasure('missed', {
  name: 'cache-misses',
  kind: 'timing',
  meaning: 'fetches that did not find a previously stored entry',
});
