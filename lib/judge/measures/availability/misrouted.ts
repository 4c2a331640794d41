import { countingMeasure } from '../data-models/counting-measure.ts';

/** Counts the requests that reached the wrong backend, and the messages in the wrong queue. */
export const misrouted = countingMeasure('misrouted', {
  name: 'misrouted',
  kind: 'safety',
  meaning: 'requests that reached the wrong backend, and messages that reached the wrong queue',
});
