import type { Assertion } from '../core/history.ts';
import type { Subject } from '../core/measure.ts';
import type { Report } from '../core/report.ts';
import { judge, type Verdict } from '../core/verdict.ts';

/** Judges a report against one assertion, for the selected subjects. */
export function judgeAssertion(
  { history, measurements, verdict: { doubts } }: Report,
  assertion: Assertion,
  isMeant: (subject: Subject) => boolean = () => true,
): Verdict {
  const meant = measurements.filter(({ measure }) => measure.name === assertion.measure);
  const measures = meant.map(({ measure, findings }) => ({
    ...measure,
    of: () => findings.filter(({ subject }) => isMeant(subject)),
  }));
  return judge({ history, measures, doubts, expect: [assertion] });
}
