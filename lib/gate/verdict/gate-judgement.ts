import type { GateTrial } from '../run/trial.ts';
import type { Comparison } from './comparison.ts';
import type { Rate } from './rate.ts';
import type { Regression } from './regressions.ts';
import type { Unshown } from './unshown.ts';

export type GateVerdict = 'pass' | 'fail' | 'unknown' | 'error';

/** What all runs and samples so far say of the candidate. */
export interface GateJudgement {
  readonly kind: GateVerdict;
  /** Why, in a sentence. */
  readonly because: string;
  /** What a person should do next. */
  readonly next: string;
  /** Whether further samples can't change it. */
  readonly isSure: boolean;
  /** The runs that it rests on, if single ones decide. */
  readonly evidence: readonly Evidence[];
  readonly comparisons: readonly Comparison[];
  readonly regressions: readonly Regression[];
  readonly rates: readonly Rate[];
  /** Assertions that were never, or too seldom, seen to hold under the candidate. */
  readonly unshown: readonly Unshown[];
  /** The assertions that the baseline itself fails, in sentences. */
  readonly faults: readonly string[];
  /** What is still open. */
  readonly needs: readonly Need[];
  /** The pairs of samples of the fault that has the fewest. */
  readonly pairs: number;
  /** How many pairs would probably be enough for an open time. */
  readonly enough?: number | undefined;
}

/** An open question, and what it takes to answer it. */
export interface Need {
  readonly scenario: string;
  /** Undefined if it is about whole runs. */
  readonly fault?: number | undefined;
  readonly takes: 'sample' | 'final read' | 'new cluster' | 'nothing';
  /** Whether the candidate was worse in most pairs so far. */
  readonly isUrgent: boolean;
  /** Whether the baseline alone should go on: another sample of the candidate would take far longer. */
  readonly awaitsBaseline?: boolean;
}

/** A run that decides by itself. */
export interface Evidence {
  readonly trial: GateTrial;
  readonly words: string;
}

/** The verdict and what to do about it. */
export type Conclusion = Pick<GateJudgement, 'kind' | 'because' | 'next' | 'evidence'>;
