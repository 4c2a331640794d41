import { countingMeasure } from '../data-models/counting-measure.ts';

/** Counts the reads that missed a write which was acknowledged before they began. */
export const staleReads = countingMeasure('staleReads', {
  name: 'stale-reads',
  kind: 'safety',
  meaning: 'reads that missed a write which was acknowledged before they began',
});
