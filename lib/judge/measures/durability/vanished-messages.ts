import { countingMeasure } from '../data-models/counting-measure.ts';

/** Counts the casts and fanouts that the broker accepted but that a recipient never executed. */
export const vanishedMessages = countingMeasure('vanished', {
  name: 'vanished-messages',
  kind: 'safety',
  obligation: 'if-seen',
  meaning:
    'RPC casts that no server executed, and fanouts that at least one server did not execute',
});
