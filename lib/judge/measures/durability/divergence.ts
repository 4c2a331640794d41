import { countingMeasure } from '../data-models/counting-measure.ts';

/** Counts the items that are on some nodes but not on others, within one pass of final reads. */
export const divergence = countingMeasure('divergence', {
  name: 'divergence',
  kind: 'safety',
  obligation: 'if-seen',
  meaning: 'items that are on some nodes but not on others at the end of the run',
});
