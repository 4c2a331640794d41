import { countingMeasure } from '../data-models/counting-measure.ts';

/**
 * Counts the calls that a server executed although the caller got no response. A retry would
 * execute them twice.
 */
export const unheardAnswers = countingMeasure('unheard', {
  name: 'unheard-answers',
  kind: 'safety',
  meaning: 'RPC calls that were executed although the caller got no response',
});
