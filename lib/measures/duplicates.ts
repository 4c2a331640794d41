import { counting } from './counting.ts';

/**
 * Counts the elements that are stored, or messages that were consumed, more often than they were
 * sent.
 */
export const duplicates = counting('duplicates', {
  name: 'duplicates',
  kind: 'safety',
  meaning: 'elements stored, or messages consumed, more often than they were sent',
});
