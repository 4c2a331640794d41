import { sum } from '../../core/lists.ts';
import { amountOf, type Finding, type Measure, type Subject } from './measure.ts';

/**
 * Missing evidence. It is never about the system under test. Detectors return gaps, and only
 * `decide` applies them.
 *
 * A gap that may neither hide nor cause anything is a condition of a pass, which the reports list.
 */
export interface Gap {
  readonly code: GapCode;
  /** The truth may be this much worse than a finding, in the finding's unit. */
  readonly mayHide: number;
  /** The truth may be this much better than a finding within `scope`. */
  readonly mayCause: number;
  /** The findings that it may have caused. By default, all. */
  readonly scope?: Scope;
  /** A sentence. No code reads it. */
  readonly because: string;
  /** What the user can do. */
  readonly next?: string;
  /** Set if a slow host, or a slow harness on it, is the only cause. */
  readonly isOfHost?: true;
}

/** docs/reference/verdicts.md lists those of a run. */
export type GapCode =
  | 'incomplete'
  | 'not-filled'
  | 'wrong-definition'
  | 'bypassed'
  | 'unsteady'
  | 'unproven'
  | 'not-injected'
  | 'no-event'
  | 'own-limit'
  | 'rate-not-kept'
  | 'recovered-without-load'
  | 'late-outage'
  | 'unclear-rejection'
  | 'confined'
  | 'cannot-fence'
  | 'run-limit'
  | 'guessed-login'
  | 'vain-wait'
  | 'stall'
  | 'slow-host'
  | 'late-heal'
  | 'condition';

export interface Scope extends Pick<Subject, 'workload' | 'faultIndex' | 'step'> {
  /** The timing measures: all, those that a stall affects, or those that include queueing. */
  readonly measures?: 'timing' | 'stalled' | 'queueing';
}

export const ANY_AMOUNT = Number.POSITIVE_INFINITY;

/** A gap that rules out a pass, and may explain any time. It explains no lost data, which is evidence by itself. */
export const inconclusive = (code: GapCode, because: string, scope?: Scope): Gap => ({
  code,
  because,
  mayHide: ANY_AMOUNT,
  mayCause: ANY_AMOUNT,
  scope: { measures: 'timing', ...scope },
});

/** A gap that rules out a pass, and explains no failure. */
export const unmeasured = (code: GapCode, because: string): Gap => ({
  ...inconclusive(code, because),
  mayCause: 0,
});

/** Whether a gap of a run makes that run inconclusive. */
export const rulesOutPass = ({ mayHide }: Gap): boolean => mayHide > 0;

/** The result of a limit. */
export interface Decision {
  readonly verdict: 'pass' | 'fail' | 'unknown';
  /** The gap that keeps the finding from passing or from failing. */
  readonly gap?: Gap;
}

/**
 * The one rule. A finding is an interval, and each gap widens it. The limit holds if all of the
 * interval is within it, and is violated if none of it is. Otherwise the result is unknown.
 */
export function decide(
  { measure, finding }: { readonly measure: Measure; readonly finding: Finding },
  atMost: number,
  gaps: readonly Gap[],
): Decision {
  const excess = amountOf(finding) - atMost;
  if (excess <= 0 && finding.status !== 'known') return { verdict: 'unknown' };
  const widthOf = (gap: Gap): number =>
    excess <= 0 ? gap.mayHide : mayHaveCaused(gap, measure, finding.subject) ? gap.mayCause : 0;
  const gap = gaps.find((_, last) => {
    const width = sum(gaps.slice(0, last + 1), widthOf);
    return excess <= 0 ? width > -excess : width >= excess;
  });
  return gap ? { verdict: 'unknown', gap } : { verdict: excess <= 0 ? 'pass' : 'fail' };
}

/** Whether a finding is within the scope of a gap. */
export function mayHaveCaused(
  { mayCause, scope: { measures, workload, faultIndex, step } = {} }: Gap,
  { kind, stalls, includesQueueing }: Pick<Measure, 'kind' | 'stalls' | 'includesQueueing'>,
  subject: Subject,
): boolean {
  const isOfKind = { timing: true, stalled: stalls !== 'none', queueing: includesQueueing };
  return (
    mayCause > 0 &&
    (measures === undefined || (kind === 'timing' && isOfKind[measures] === true)) &&
    (workload === undefined || workload === subject.workload) &&
    (faultIndex === undefined || (faultIndex === subject.faultIndex && step === subject.step))
  );
}
