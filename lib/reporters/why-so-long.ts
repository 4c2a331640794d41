import { formatMs } from '../core/duration.ts';
import { formatSubject } from '../core/format-subject.ts';
import type { Report } from '../core/report.ts';
import { shortLine } from '../core/short-line.ts';
import { explainedOutages, mainCause, overrun, phaseWords } from './phases.ts';

/** Only this many of the longest outages are shown. The page has all of them. */
const OUTAGES = 8;

/** Each outage split into phases, as lines for the terminal. */
export function outageLines(report: Report): readonly string[] {
  const explained = explainedOutages(report);
  const longest = explained
    .toSorted((one, other) => other.outageMs - one.outageMs)
    .slice(0, OUTAGES);
  return explained.flatMap((outage) => {
    const { subject, outageMs } = outage;
    const why = [
      `  outage of ${formatMs(outageMs)} (${formatSubject(subject)}): ${shortLine(mainCause(outage))}`,
      `    ${phaseWords(outage)}`,
    ];
    const late = overrun(outage);
    return [
      ...(longest.includes(outage) ? why : []),
      ...(late ? [`  longer than predicted: ${late}`] : []),
    ];
  });
}
