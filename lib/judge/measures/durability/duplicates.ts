import { countingMeasure } from '../data-models/counting-measure.ts';

/**
 * Counts the elements that are stored, or messages that were consumed, more often than they were
 * sent.
 */
export const duplicates = countingMeasure('duplicates', {
  name: 'duplicates',
  kind: 'safety',
  meaning: 'elements stored, or messages consumed, more often than they were sent',
});
