import { countingMeasure } from '../data-models/counting-measure.ts';

/**
 * Counts the acknowledged writes that are missing from the final read of at least one node, or of
 * the queue.
 */
export const lostWrites = countingMeasure('lost', {
  name: 'lost-writes',
  kind: 'safety',
  meaning: 'acknowledged writes that are missing from at least one node at the end of the run',
});
