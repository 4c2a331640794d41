import { countingMeasure } from '../data-models/counting-measure.ts';

/** Counts the elements that temporarily disappeared from reads. */
export const flicker = countingMeasure('flicker', {
  name: 'flicker',
  kind: 'safety',
  meaning: 'elements that were read, were missing from a later read, and are present at the end',
});
