import { countingMeasure } from '../data-models/counting-measure.ts';

/** Counts the requests that reached the wrong backend. */
export const misrouted = countingMeasure('misrouted', {
  name: 'misrouted',
  kind: 'safety',
  meaning: 'requests served by a backend that was not allowed to serve them',
});
