import { countingMeasure } from '../data-models/counting-measure.ts';

/** Counts the objects with contents that were never written to them, including damaged objects. */
export const corruptObjects = countingMeasure('corrupt', {
  name: 'corrupt-objects',
  kind: 'safety',
  obligation: 'if-seen',
  meaning: 'objects that were read with contents that were never written to them',
});
