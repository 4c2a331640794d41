import type { Measure } from '../../../core/verdict/measure.ts';
import { countingMeasure } from '../data-models/counting-measure.ts';
import { lossesOfWriteSteps } from './lost-old-data.ts';

const ofWorkloads = countingMeasure('lost', {
  name: 'lost-writes',
  kind: 'safety',
  obligation: 'shown',
  meaning: 'acknowledged writes that are missing from at least one node at the end of the run',
});

/**
 * Counts the acknowledged writes that are missing from the final read of at least one node, or of
 * the queue.
 */
export const lostWrites: Measure = {
  ...ofWorkloads,
  of: (history) => [...ofWorkloads.of(history), ...lossesOfWriteSteps(history, 'lost')],
};
