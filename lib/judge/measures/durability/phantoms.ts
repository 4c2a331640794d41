import { countingMeasure } from '../data-models/counting-measure.ts';

/**
 * Counts the data that is present although its write definitely failed or was never sent. If a
 * phantom is found, first check whether the write's error really belongs on the system's list of
 * definite failures (`errors.ts`).
 */
export const phantoms = countingMeasure('phantoms', {
  name: 'phantoms',
  kind: 'safety',
  obligation: 'if-seen',
  meaning:
    'data that is stored or delivered although its write definitely failed or was never sent',
});
