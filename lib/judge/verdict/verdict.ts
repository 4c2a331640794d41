import type { Assertion } from '../../history/format/assertion.ts';
import type { Waiver } from '../../history/format/waiver.ts';
import type { Gap } from './gap.ts';
import type { Finding, Measure, Subject } from './measure.ts';

/** `skipped`: this host lacks what the scenario needs, so nothing was run. */
export type VerdictKind = 'pass' | 'fail' | 'unknown' | 'skipped' | 'error';

/** The result of checking an assertion or an obligation against one finding. */
export interface Judgement {
  readonly assertion: Assertion;
  readonly measure: Measure;
  readonly finding: Finding;
  readonly verdict: 'pass' | 'fail' | 'unknown';
  /** Why, in one sentence. */
  readonly because: string;
  /** Set if no assertion asks for it. A verdict has only the obligations that are violated or unknown. */
  readonly isObligation?: true;
  /** The gap that makes it unknown. */
  readonly gap?: Gap;
  /** The waiver that lets it pass, or whose amount it exceeds. */
  readonly waiver?: Waiver;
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

/** Something that a scenario waives. */
export interface WaiverUse extends Omit<Waiver, 'reason'> {
  /** The key of the scenario that has it. Only `waivers` has reasons. */
  readonly key: 'waivers' | 'expect' | 'mayStayUnhealthy' | 'operatorStarts';
  readonly reason?: string;
  /** Whether it made a difference in this run. */
  readonly isNeeded: boolean;
}

export interface Verdict {
  readonly kind: VerdictKind;
  /** Why, in one sentence. An overloaded host is named first. */
  readonly because: string;
  /** Missing or wrong data, split brain and lost redundancy, waived or not. Absent if there is none. */
  readonly damage?: readonly string[];
  /** What the user can do, if the cause is on the user's side. */
  readonly hint?: string;
  readonly judgements: readonly Judgement[];
  /** The judgement that `because` states, if it states one. */
  readonly decisive?: Judgement;
  /** These are not among the judgements. Absent if there are none. */
  readonly notApplicable?: readonly NotApplicable[];
  /** Absent if there are none. */
  readonly waivers?: readonly WaiverUse[];
  /** All that the run could not show. */
  readonly gaps: readonly Gap[];
  /** The sentences of the gaps that rule out a pass. */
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

/** The worst verdict of several runs. A failure was observed, so no error of another run hides it. */
export function worst(kinds: readonly VerdictKind[]): VerdictKind {
  const order: readonly VerdictKind[] = ['fail', 'error', 'unknown', 'skipped', 'pass'];
  return order.find((kind) => kinds.includes(kind)) ?? 'unknown';
}
