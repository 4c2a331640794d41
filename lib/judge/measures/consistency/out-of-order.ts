import { countingMeasure } from '../data-models/counting-measure.ts';

/** Counts the messages whose first delivery came after a later message from the same producer. */
export const outOfOrder = countingMeasure('outOfOrder', {
  name: 'out-of-order',
  kind: 'safety',
  meaning: 'messages that reached a consumer after a later message from the same producer',
});
