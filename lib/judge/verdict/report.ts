import type { History } from '../../history/events.ts';
import type { Assertion } from '../../history/format/assertion.ts';
import { withDamage } from './damage.ts';
import { judge } from './judge.ts';
import type { Finding, Measure, Measurement } from './measure.ts';
import { measured } from './measure.ts';
import type { Verdict } from './verdict.ts';

export type { Measurement };

/** The complete input of a reporter. All but the reference is derived from the history. */
export interface Report {
  readonly history: History;
  readonly measurements: readonly Measurement[];
  readonly verdict: Verdict;
  readonly reference?: Reference;
}

/** Other runs of the same scenario that went well. They help to explain a failure, and never change a verdict. */
export interface Reference {
  /** `the baseline`. */
  readonly name: string;
  readonly histories: readonly History[];
  /** The finding that a gate has shown to be worse than in those runs, even if it is within its limit. */
  readonly worse?: MeasuredFinding;
}

export interface MeasuredFinding {
  readonly measure: Measure;
  readonly finding: Finding;
}

/** Measures and judges a history. The same history always gives the same report. */
export function reportOf(
  history: History,
  measures: readonly Measure[],
  expect?: readonly Assertion[],
): Report {
  const measurements = measures.map((measure) => ({
    measure,
    findings: measured(measure, history),
  }));
  const verdict = judge({ history, measures, expect });
  return { history, measurements, verdict: withDamage(verdict, history, measurements) };
}
