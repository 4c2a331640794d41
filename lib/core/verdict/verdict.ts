import type { Assertion } from '../history/format/assertion.ts';
import type { Finding, Measure, Subject } from './measure.ts';

/** `skipped`: this host lacks what the scenario needs, so nothing was run. */
export type VerdictKind = 'pass' | 'fail' | 'unknown' | 'skipped' | 'error';

/** The result of checking an assertion against one finding. */
export interface Judgement {
  readonly assertion: Assertion;
  readonly measure: Measure;
  readonly finding: Finding;
  readonly verdict: 'pass' | 'fail' | 'unknown';
  /** Why, in one sentence. */
  readonly because: string;
  /** Set if it is unknown only because this host, or the harness on it, was slow. */
  readonly heldUpBy?: 'host';
  /**
   * For an assertion with a rate, which a single run cannot decide: how this run counts as a trial.
   */
  readonly asTrial?: 'pass' | 'fail' | 'unknown';
}

/**
 * An assertion that cannot fail for one subject. It is reported, but counts as neither pass nor
 * fail.
 */
export interface NotApplicable {
  readonly assertion: Assertion;
  readonly measure: Measure;
  readonly subject: Subject;
  /** Why it can't fail. */
  readonly because: string;
}

export interface Verdict {
  readonly kind: VerdictKind;
  /** Why, in one sentence. An overloaded host is named first. */
  readonly because: string;
  /** Missing or wrong data, split brain and lost redundancy, asserted or not. Absent if there is none. */
  readonly damage?: readonly string[];
  /** What the user can do, if the cause is on the user's side. */
  readonly hint?: string;
  readonly judgements: readonly Judgement[];
  /** These are not among the judgements. Absent if there are none. */
  readonly notApplicable?: readonly NotApplicable[];
  /** The reasons why the run is inconclusive. Any of them rules out a pass. */
  readonly inconclusiveReasons: readonly string[];
}

/** The exit code for each verdict. A usage error is 64. */
export const exitCodes: Readonly<Record<VerdictKind, number>> = {
  pass: 0,
  fail: 1,
  unknown: 2,
  skipped: 2,
  error: 3,
};

/** The worst verdict of several runs. */
export function worst(kinds: readonly VerdictKind[]): VerdictKind {
  const order: readonly VerdictKind[] = ['error', 'fail', 'unknown', 'skipped', 'pass'];
  return order.find((kind) => kinds.includes(kind)) ?? 'unknown';
}
