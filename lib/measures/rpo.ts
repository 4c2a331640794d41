import type { Finding, Measure } from '../core/measure.ts';
import { answersOf } from './accounts/index.ts';
import { fallenBlows, subjectOf } from './blows.ts';
import { lostTo } from './lost-to-fault.ts';

/**
 * How far back acknowledged data is gone: blow - acknowledgement of the oldest lost write.
 *
 * A write can also be acknowledged after the blow and lost (by the wrong side of a split brain):
 * then the value is its distance from the blow, so that it never is 0 or negative where something
 * was lost. `lostTo` says which fault lost a write.
 */
export const rpo: Measure = {
  name: 'rpo',
  unit: 'ms',
  kind: 'safety',
  meaning: 'distance from the blow to the farthest acknowledgement that was lost',
  of: (history) =>
    answersOf('lost', history).flatMap(
      ({ workload, count: { gone = [], missing, notApplicable } }) =>
        fallenBlows(history).map((blow): Finding => {
          const { at, uncertaintyMs, evidence } = blow;
          const mine = lostTo(blow, gone, history);
          const value = mine.map(({ settledAt }) => Math.abs(at - settledAt)).reduce(max, 0);
          const base = {
            subject: { ...subjectOf(blow), workload: workload.name },
            resolution: uncertaintyMs,
            evidence: [evidence, ...mine.map(({ settled }) => settled)],
            note: `${mine.length} lost`,
          };
          if (missing === undefined)
            return { ...base, status: 'known', value, ...(notApplicable && { notApplicable }) };
          if (mine.length === 0) return { ...base, status: 'unknown', reason: missing };
          return { ...base, status: 'censored', atLeast: value };
        }),
    ),
};

const max = (one: number, other: number): number => Math.max(one, other);
