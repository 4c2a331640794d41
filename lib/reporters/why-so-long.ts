import { formatMs } from '../core/duration.ts';
import { formatSubject } from '../core/format-subject.ts';
import type { Report } from '../core/report.ts';
import { shortLine } from '../core/short-line.ts';
import { explainedOutages, mostly, overrun, phaseWords } from './phases.ts';

/** So many of the longest; the page has all. */
const OUTAGES = 8;

/** Each outage in phases. */
export function whySoLong(report: Report): readonly string[] {
  const told = explainedOutages(report);
  const longest = told.toSorted((one, other) => other.outageMs - one.outageMs).slice(0, OUTAGES);
  return told.flatMap((outage) => {
    const { subject, outageMs } = outage;
    const why = [
      `  why ${formatMs(outageMs)} (${formatSubject(subject)}): ${shortLine(mostly(outage))}`,
      `    ${phaseWords(outage)}`,
    ];
    const late = overrun(outage);
    return [...(longest.includes(outage) ? why : []), ...(late ? [`  too long: ${late}`] : [])];
  });
}
