import { formatMs } from '../core/duration.ts';
import { formatSubject } from '../core/format-subject.ts';
import type { Report } from '../core/report.ts';
import { shortLine } from '../core/short-line.ts';
import { explainedOutages, mostly, overrun, phaseWords } from './phases.ts';

/** Only this many of the longest outages are shown. The page has all of them. */
const OUTAGES = 8;

/** Each outage split into phases, as lines for the terminal. */
export function whySoLong(report: Report): readonly string[] {
  const told = explainedOutages(report);
  const longest = told.toSorted((one, other) => other.outageMs - one.outageMs).slice(0, OUTAGES);
  return told.flatMap((outage) => {
    const { subject, outageMs } = outage;
    const why = [
      `  outage of ${formatMs(outageMs)} (${formatSubject(subject)}): ${shortLine(mostly(outage))}`,
      `    ${phaseWords(outage)}`,
    ];
    const late = overrun(outage);
    return [
      ...(longest.includes(outage) ? why : []),
      ...(late ? [`  longer than predicted: ${late}`] : []),
    ];
  });
}
