import { formatMs, roundToMicrosecond } from '../../../core/text/duration.ts';
import type { History } from '../../../history/events.ts';
import { intervalAt } from '../../../history/load-changes.ts';
import type { Finding, Measure } from '../../verdict/measure.ts';
import { runCheck } from '../data-models/index.ts';
import { injectedFaults, subjectOf } from '../history/injections.ts';
import { probesOf } from '../history/probes.ts';
import { type LossWindow, lossWindows, writesAmong } from './loss-windows.ts';
import { lossesOfWriteSteps } from './lost-old-data.ts';

/**
 * The recovery point (RPO): the longest window of lost writes that a fault may have caused. A write
 * stands for at least the interval between two operations, so a loss never gives 0.
 */
export const rpo: Measure = {
  name: 'rpo',
  unit: 'ms',
  kind: 'safety',
  standsFor: 'lost-writes',
  meaning: 'data loss window (RPO): length of the period from which acknowledged writes were lost',
  of: (history) => [...ofWorkloads(history), ...lossesOfWriteSteps(history, 'windowMs')],
};

const ofWorkloads = (history: History): readonly Finding[] =>
  runCheck('lost', history).flatMap(
    ({ workload, count: { gone = [], missing, notApplicable } }) => {
      const windows = lossWindows(history, workload, gone).toSorted(
        (one, other) => lengthOf(other) - lengthOf(one),
      );
      const probes = probesOf(history, workload);
      const probesPerWrite = probes.length / writesAmong(probes, gone).length;
      return injectedFaults(history).map((injection): Finding => {
        const { uncertaintyMs, evidence } = injection;
        const own = windows.filter(({ suspects }) =>
          suspects.some((one) => one.evidence === evidence),
        );
        const [longest] = own;
        const intervalMs = intervalAt(
          history,
          workload,
          longest?.from ?? injection.at,
          longest?.until,
        );
        const writeEveryMs = intervalMs * probesPerWrite;
        const value = longest ? roundToMicrosecond(Math.max(intervalMs, lengthOf(longest))) : 0;
        const base = {
          subject: { ...subjectOf(injection), workload: workload.name },
          // Each end of a window lies somewhere between two writes.
          resolution: longest
            ? roundToMicrosecond(uncertaintyMs + 2 * writeEveryMs)
            : uncertaintyMs,
          evidence: [
            evidence,
            ...own.flatMap(({ writes }) => Array.from(writes, ({ settled }) => settled)),
          ],
          note: noteOf(own, 2 * writeEveryMs),
          ...((longest?.likeliest?.evidence ?? evidence) !== evidence && {
            hasLikelierCause: true as const,
          }),
        };
        if (missing === undefined)
          return { ...base, status: 'known', value, ...(notApplicable && { notApplicable }) };
        if (longest === undefined) return { ...base, status: 'unknown', reason: missing };
        return { ...base, status: 'censored', atLeast: value, missing };
      });
    },
  );

const lengthOf = ({ from, until }: LossWindow): number => until - from;

function noteOf([longest, ...others]: readonly LossWindow[], resolutionMs: number): string {
  if (longest === undefined) return '0 lost';
  const { writes, until } = longest;
  const ageMs = until - (writes.at(-1)?.settledAt ?? until);
  return [
    `${writes.length} lost`,
    ...(ageMs > resolutionMs ? [`the newest of them was already ${formatMs(ageMs)} old`] : []),
    ...(others.length > 0 ? [`the longest of ${others.length + 1} separate losses`] : []),
  ].join('; ');
}
