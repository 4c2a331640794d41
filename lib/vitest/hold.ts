import type { Expectation } from '../core/history.ts';
import type { Subject } from '../core/measure.ts';
import type { Report } from '../core/report.ts';
import { judge, type Verdict } from '../core/verdict.ts';

/** Judges a report against one assertion, for the selected subjects. */
export function hold(
  { history, measurements, verdict: { doubts } }: Report,
  expectation: Expectation,
  isMeant: (subject: Subject) => boolean = () => true,
): Verdict {
  const meant = measurements.filter(({ measure }) => measure.name === expectation.measure);
  const measures = meant.map(({ measure, findings }) => ({
    ...measure,
    of: () => findings.filter(({ subject }) => isMeant(subject)),
  }));
  return judge({ history, measures, doubts, expect: [expectation] });
}
