import type { Finding, Measure } from '../../../core/verdict/measure.ts';
import { runCheck } from '../data-models/index.ts';
import { injectedFaults, subjectOf } from '../history/injections.ts';
import { lostTo } from './lost-to-fault.ts';

/**
 * The recovery point (RPO): the longest time between the fault and the acknowledgement of a lost
 * write.
 *
 * A write can also be acknowledged after the fault and then lost, by the losing side of a split
 * brain. Its distance from the fault counts too, so the value is never 0 or negative if a write was
 * lost. `lostTo` determines which fault lost a write.
 */
export const rpo: Measure = {
  name: 'rpo',
  unit: 'ms',
  kind: 'safety',
  meaning:
    'data loss window (RPO): longest time between the fault and the acknowledgement of a lost write',
  of: (history) =>
    runCheck('lost', history).flatMap(
      ({ workload, count: { gone = [], missing, notApplicable } }) =>
        injectedFaults(history).map((injection): Finding => {
          const { at, uncertaintyMs, evidence } = injection;
          const mine = lostTo(injection, gone, history);
          const value = mine.map(({ settledAt }) => Math.abs(at - settledAt)).reduce(max, 0);
          const base = {
            subject: { ...subjectOf(injection), workload: workload.name },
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
