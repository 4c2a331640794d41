import type { History } from '../history/events.ts';
import type { Assertion } from '../history/history.ts';
import { inconclusiveReasonsOf } from './inconclusive.ts';
import { judge } from './judge.ts';
import type { Finding, Measure } from './measure.ts';
import type { Verdict } from './verdict.ts';

/** The findings of one measure, whether or not an assertion uses it. */
export interface Measurement {
  readonly measure: Measure;
  readonly findings: readonly Finding[];
}

/** The complete input of a reporter. All of it is derived from the history. */
export interface Report {
  readonly history: History;
  readonly measurements: readonly Measurement[];
  readonly verdict: Verdict;
}

/** Measures and judges a history. The same history always gives the same report. */
export function reportOf(
  history: History,
  measures: readonly Measure[],
  expect?: readonly Assertion[],
): Report {
  const reasons = inconclusiveReasonsOf(history);
  return {
    history,
    measurements: measures.map((measure) => ({ measure, findings: measure.of(history) })),
    verdict: judge({ history, measures, doubts: reasons, expect }),
  };
}
