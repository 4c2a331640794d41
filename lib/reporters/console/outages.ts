import { formatMs } from '../../core/text/duration.ts';
import { shortLine } from '../../core/text/short-line.ts';
import { formatSubject } from '../../core/verdict/format-subject.ts';
import type { Report } from '../../core/verdict/report.ts';
import { explainedOutages, mainCause, overrun, phaseWords } from '../facts/phases.ts';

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
