import { roundToMicrosecond } from '../../core/text/duration.ts';
import { type History, memoizePerHistory } from '../../history/events.ts';

/** What a finding is about: one fault, workload or system. Empty for the whole run. */
export interface Subject {
  readonly faultIndex?: number;
  /** For a fault that repeats, or targets machines one after another. */
  readonly step?: number;
  readonly workload?: string;
  readonly system?: string;
  /** For a measure that reports each machine separately. */
  readonly machine?: string;
}

interface FindingBase {
  readonly subject: Subject;
  /** The positions in `history.events` that support the finding. */
  readonly evidence: readonly number[];
  /** A sentence that adds context to the number. */
  readonly note: string;
  /** Why nothing else could have been found. An assertion on such a finding can't fail, and is not counted. */
  readonly notApplicable?: string;
  /**
   * Why the run's obligation is kept, although the value is above 0 or unknown. An assertion on the measure
   * ignores it.
   */
  readonly harmless?: string;
  /** Set if its value also counts for another fault, which is the likelier cause. Reports name that one. */
  readonly hasLikelierCause?: true;
  /** For the recovery time of clients: the outages after the fault, in order. */
  readonly outages?: readonly {
    /** On the history's clock, in ms. */
    readonly from: number;
    readonly until: number;
    /** Whether its length is part of the value. */
    readonly isCounted: boolean;
    /** Whether `from` is the fault, as for a failover. */
    readonly isFromFault: boolean;
    /** If not, `until` is the end of the recording. */
    readonly hasEnded: boolean;
  }[];
}

/** A measured value and its resolution, both in the measure's unit. */
export interface Known extends FindingBase {
  readonly status: 'known';
  readonly value: number;
  readonly resolution: number;
}

/**
 * The recording or the fault ended first, so the value is greater than `atLeast`. It never counts as 0 and is
 * never dropped.
 */
export interface Censored extends FindingBase {
  readonly status: 'censored';
  readonly atLeast: number;
  /** Set for a failover time if clients were served again only after the fault had ended. */
  readonly isHealedFirst?: true;
  /** Why the value may be higher, unless the recording has ended. */
  readonly missing?: string;
  readonly resolution: number;
}

/** The evidence is missing. Nothing turns this into a number. */
export interface Unknown extends FindingBase {
  readonly status: 'unknown';
  readonly reason: string;
}

export type Finding = Known | Censored | Unknown;

/** Sorts the findings of the likelier causes first. */
export const byLikelierCause = (one: Finding, other: Finding): number =>
  Number(one.hasLikelierCause ?? 0) - Number(other.hasLikelierCause ?? 0);

/** How much a finding proves: its value or its lower bound. An unknown one proves nothing. */
export function amountOf(finding: Finding): number {
  if (finding.status === 'unknown') return 0;
  return finding.status === 'known' ? finding.value : finding.atLeast;
}

/** A recovery time without the later outages. A prediction describes only this part. */
export function failoverMsOf(finding: Finding): number {
  if (finding.outages === undefined) return amountOf(finding);
  const failover = finding.outages.find(({ isFromFault }) => isFromFault);
  return failover === undefined ? 0 : roundToMicrosecond(failover.until - failover.from);
}

/**
 * A pure function from a history to findings.
 *
 * A slow harness or an unproven fault can create or hide `timing` values. A `safety` value above 0
 * is evidence by itself, whatever else went wrong.
 */
export interface Measure {
  readonly name: string;
  readonly unit: 'ms' | 'count' | 'percent';
  readonly kind: 'timing' | 'safety';
  /**
   * The effect of a harness stall, if it has only one.
   * - `blur`: durations are off by up to the length of the stall.
   * - `blur-until-recovered`: the same, but only for stalls before the duration ended.
   * - `pause`: the gap between polls grows by the length of the stall.
   * - `none`: the counted events wait for the harness, so none is missed.
   */
  readonly stalls?: 'blur' | 'blur-until-recovered' | 'pause' | 'none';
  /**
   * Set if it compares the time after a fault with the time before. An overloaded host in that
   * baseline makes the limit too lenient.
   */
  readonly against?: 'before';
  /**
   * Set if it counts waiting times below the deadline. Those get longer if Blackstart could not
   * keep the rate of the load.
   */
  readonly includesQueueing?: true;
  /**
   * Why a slow host may explain its finding, in a sentence. It replaces the general rule of
   * stall-effects.ts.
   */
  readonly excuse?: (history: History) => string | undefined;
  /**
   * Set if every finding must be 0, unless an assertion or a waiver gives it another limit.
   * - `shown`: an unknown finding rules out a pass.
   * - `fixed`: the same, and only a waiver raises the limit.
   * - `if-seen`: only a finding above 0 counts, because another obligation needs the same evidence.
   */
  readonly obligation?: 'shown' | 'fixed' | 'if-seen';
  /** The measure whose obligation is replaced by a limit on this one. */
  readonly standsFor?: string;
  /** One sentence that says what it measures. */
  readonly meaning: string;
  /** Returns one finding per subject. No findings at all means unknown. */
  readonly of: (history: History) => readonly Finding[];
}

/** The findings of one measure, whether or not an assertion uses it. */
export interface Measurement {
  readonly measure: Measure;
  readonly findings: readonly Finding[];
}

const findingsIn = memoizePerHistory(() => new Map<Measure, readonly Finding[]>());

/** The findings of a measure. The report, its assertions and its obligations share them. */
export const measured = (measure: Measure, history: History): readonly Finding[] =>
  findingsIn(history).getOrInsertComputed(measure, () => measure.of(history));
