import type { Completion } from '../../../core/history/format/load-events.ts';
import type { Counted } from '../examples.ts';
import type { LossShape } from '../loss-shape.ts';

/** One attempt to add an element. Times are ms on one monotonic clock. */
export interface Add {
  readonly id: number;
  readonly value: number;
  readonly invokedAt: number;
  /** Infinity while open. */
  readonly settledAt: number;
  /** `open` is treated as `info`: the outcome is unknown. */
  readonly outcome: Completion['type'] | 'open';
}

/** A successful read of the whole set during the run. */
export interface Read {
  readonly id: number;
  /** The machine that responded. */
  readonly machine?: string | undefined;
  readonly invokedAt: number;
  readonly settledAt: number;
  /** In any order. A duplicated element is listed twice. */
  readonly elements: ArrayLike<number>;
}

/** The final contents on one machine, read after every add and every `Read`. */
export interface FinalRead {
  readonly machine: string;
  readonly pass: 'live' | 'restarted';
  readonly elements: ArrayLike<number>;
  /** Position of its event in the history. */
  readonly evidence: number;
}

export interface SetHistory {
  readonly adds: readonly Add[];
  readonly reads: readonly Read[];
  readonly finalReads: readonly FinalRead[];
}

/** Identifies a read: a read during the run by its id, a final read by its machine and pass. */
export type ReadReference =
  | { readonly read: number }
  | { readonly machine: string; readonly pass: FinalRead['pass']; readonly evidence: number };

/** An element and the add that sent it. */
export interface ElementReference {
  readonly value: number;
  readonly id: number;
}

export interface LostElement extends ElementReference {
  readonly acknowledgedAt: number;
}

/** The acknowledged elements that one final read lacks. */
export interface LossOfRead {
  readonly machine: string;
  readonly pass: FinalRead['pass'];
  readonly evidence: number;
  readonly count: number;
  readonly shape: LossShape;
}

/** Acknowledged elements absent from at least one final read; the oldest are the examples. */
export interface Loss extends Counted<LostElement> {
  /** How many of these are absent from every final read. */
  readonly everywhere: number;
  readonly shape: LossShape;
  /** The final reads that lack something. */
  readonly perRead: readonly LossOfRead[];
}

export interface Phantom {
  readonly value: number;
  /** `before-sent`: a read that contained it completed before the add was invoked. */
  readonly kind: 'failed' | 'never-sent' | 'before-sent';
  /** The id of the add, if there is one. */
  readonly id?: number;
  /** A read that contained it. */
  readonly seen: ReadReference;
}

export interface Duplicate {
  readonly value: number;
  /** How often the read contained it. This is more often than it can have been added. */
  readonly times: number;
  readonly seen: ReadReference;
}

/** Consecutive reads, in order of invocation, that lacked an element which had been seen before. */
export interface Flicker extends ElementReference {
  readonly acknowledged: boolean;
  /** The first completed read that contained it. */
  readonly seenBy: number;
  /** Ids of the reads that lacked it, in order of invocation, at most `EXAMPLES`. */
  readonly absent: readonly number[];
  /** How many reads lacked it. */
  readonly absences: number;
  /** When the first of these reads was invoked, in ms. */
  readonly from: number;
  /** When the last of these reads completed, in ms. */
  readonly until: number;
  readonly durationMs: number;
}

export interface StaleRead {
  readonly read: number;
  readonly machine?: string | undefined;
  /** Elements it lacked that were acknowledged before it began. */
  readonly missing: number;
  /** How many of the missing elements are also lost at the end. That is data loss, not lag. */
  readonly lost: number;
  /**
   * How many of the missing elements a completed read had seen. They disappeared rather than
   * arrived late.
   */
  readonly seenBefore: number;
  /** The missing element acknowledged first. */
  readonly oldest: ElementReference;
  /**
   * The time since the oldest missing element that is not lost was acknowledged. 0 if all are lost.
   */
  readonly stalenessMs: number;
}

/** An element that is in some final reads of one pass but not in others. */
export interface DivergentElement {
  readonly value: number;
  readonly pass: FinalRead['pass'];
  readonly heldBy: readonly string[];
  readonly lackedBy: readonly string[];
}

/**
 * The outcome of each distinct value that may have been added, as in jepsen.checker/set-full. An
 * element is known once its add is acknowledged or a read that contained it has completed. It is
 * present at the end if every final read contains it. Without final reads, the last-invoked read
 * decides.
 */
export interface Outcomes {
  /** Present at the end. */
  readonly stable: number;
  /** Known, but absent at the end. */
  readonly lost: number;
  /** Neither. */
  readonly neverRead: number;
  /** Stable elements that were absent from a read which began after they were known. */
  readonly stale: number;
}

export interface SetResult {
  /** Distinct values sent. */
  readonly attempted: number;
  /** Distinct values acknowledged. */
  readonly acknowledged: number;
  /** Distinct values with an unknown outcome. */
  readonly indeterminate: number;
  readonly outcomes: Outcomes;
  readonly lost: Loss;
  /** Never acknowledged, but seen by an earlier read, and absent from a final one. */
  readonly vanished: Counted<ElementReference & { readonly seenBy: ReadReference }>;
  readonly phantoms: Counted<Phantom>;
  /** Added with an unknown outcome, and present in a final read. This is not an anomaly. */
  readonly recovered: Counted<ElementReference>;
  /** Values that a read contained more often than they can have been added, most frequent first. */
  readonly duplicates: Counted<Duplicate>;
  /** Temporary absences of elements that are present at the end, longest first. */
  readonly flicker: Counted<Flicker> & {
    /** Distinct elements. */
    readonly elements: number;
  };
  /** Reads that lack an element acknowledged before they began; the stalest first. */
  readonly staleReads: Counted<StaleRead> & {
    /** How many of these lack an element that is not lost at the end. */
    readonly lagging: number;
    /** In ms. 0 if there is no stale read. */
    readonly worstStalenessMs: number;
  };
  /** Covers both passes. A value that diverges in both counts once. */
  readonly divergence: Counted<DivergentElement>;
}
