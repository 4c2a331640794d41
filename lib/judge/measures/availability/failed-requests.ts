import { countingMeasure } from '../data-models/counting-measure.ts';

/**
 * Counts the requests that definitely failed: they were refused, never sent, or got an error
 * response.
 */
export const failedRequests = countingMeasure('failed', {
  name: 'failed-requests',
  kind: 'timing',
  meaning: 'requests that definitely failed',
});
