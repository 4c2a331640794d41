import { REBUILT, repairsOf } from '../../core/history/harness-log.ts';
import type { Measure } from '../../core/verdict/measure.ts';
import { countingMeasure } from '../data-models/counting-measure.ts';

const counted = countingMeasure('divergence', {
  name: 'divergence',
  kind: 'safety',
  meaning: 'items that are on some nodes but not on others at the end of the run',
});

/**
 * Counts the items that are on some nodes but not on others, within one pass of final reads. A node that
 * was rebuilt from another one before those reads cannot differ from it.
 */
export const divergence: Measure = {
  ...counted,
  of: (history) => {
    const rebuild = repairsOf(history).find((repair) => repair.startsWith(REBUILT));
    return counted
      .of(history)
      .map((found) =>
        rebuild !== undefined && found.status === 'known' && found.value === 0
          ? { ...found, notApplicable: `Blackstart ${rebuild}` }
          : found,
      );
  },
};
