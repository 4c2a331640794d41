import { counting } from './counting.ts';

/**
 * Counts the requests that definitely failed: they were refused, never sent, or got an error
 * response.
 */
export const failedRequests = counting('failed', {
  name: 'failed-requests',
  kind: 'timing',
  meaning: 'requests that definitely failed',
});
