import { isDeepStrictEqual } from 'node:util';
import { formatMs } from '../../core/text/duration.ts';
import { shortLine } from '../../core/text/short-line.ts';
import { formatSubject } from '../../core/verdict/format-subject.ts';
import { amountOf, type Subject } from '../../core/verdict/measure.ts';
import type { Report } from '../../core/verdict/report.ts';
import { findingsOf } from '../facts/findings.ts';
import { describePhase, explainedOutages, mainCause, overrun } from '../facts/phases.ts';

/** Only this many of the longest outages are shown. The page has all of them. */
const OUTAGES = 8;

/** The phases of the outages in `only`, or of all, and every outage that was longer than predicted. */
export function outageLines(report: Report, only?: readonly Subject[]): readonly string[] {
  const explained = explainedOutages(report);
  const longest = explained
    .filter(({ subject }) => only?.some((one) => isDeepStrictEqual(one, subject)) ?? true)
    .toSorted((one, other) => other.outageMs - one.outageMs)
    .slice(0, OUTAGES);
  return explained.flatMap((outage) => {
    const { subject, outageMs } = outage;
    const rto = findingsOf(report, 'rto.all').find((one) =>
      isDeepStrictEqual(one.subject, subject),
    );
    const name = rto !== undefined && amountOf(rto) > outageMs ? 'first outage' : 'RTO';
    const why = [
      `  ${name} of ${formatMs(outageMs)} (${formatSubject(subject, report.history)}): ${shortLine(mainCause(outage))}`,
      `    length of each phase: ${describePhase(outage)}`,
    ];
    const late = overrun(outage);
    return [
      ...(longest.includes(outage) ? why : []),
      ...(late ? [`  longer than predicted: ${late}`] : []),
    ];
  });
}
