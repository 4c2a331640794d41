import type { Sequence } from '../../../core/sequence.ts';
import type { Completion } from '../../../history/format/load-events.ts';
import type { ElementRange } from '../../../history/set-reads.ts';
import type { Counted } from '../examples.ts';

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

/** A successful read during the run. */
export interface Read {
  readonly id: number;
  readonly invokedAt: number;
  readonly settledAt: number;
  /** The parts of the set that it covers. Absent if it covers the whole set. */
  readonly within?: readonly ElementRange[] | undefined;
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
  readonly adds: Sequence<Add>;
  readonly reads: Sequence<Read>;
  readonly finalReads: readonly FinalRead[];
}

/** Identifies a read: a read during the run by its id, a final read by its machine and pass. */
export type ReadReference =
  | { readonly read: number }
  | { readonly machine: string; readonly pass: FinalRead['pass']; readonly evidence: number };

export interface Duplicate {
  readonly value: number;
  /** How often the read contained it. This is more often than it can have been added. */
  readonly times: number;
  readonly seen: ReadReference;
}

/** Consecutive reads that covered an element and lacked it, although it had been seen before. */
export interface Flicker {
  readonly value: number;
  /** The first completed read that contained it. */
  readonly seenBy: number;
  /** Ids of the reads that lacked it, in order of invocation, at most `EXAMPLES`. */
  readonly absent: readonly number[];
  /** From the invocation of the first of these reads to the completion of the last. */
  readonly durationMs: number;
}

export interface StaleRead {
  readonly read: number;
  /** Elements that it covered and lacked, and that were acknowledged before it began. */
  readonly missing: number;
  /**
   * The time since the oldest missing element that is not lost was acknowledged. 0 if all are lost.
   */
  readonly stalenessMs: number;
}

export interface SetResult {
  /** Values that a read contained more often than they can have been added, most frequent first. */
  readonly duplicates: Counted<Duplicate>;
  /** Values that a read contained, and that no client has sent. Each has one such read. */
  readonly neverSent: readonly Pick<Duplicate, 'value' | 'seen'>[];
  /** Temporary absences of elements that are present at the end, longest first. */
  readonly flicker: Counted<Flicker> & {
    /** Distinct elements. */
    readonly elements: number;
  };
  /** Reads that lack an element acknowledged before they began; the stalest first. */
  readonly staleReads: Counted<StaleRead> & {
    /** In ms. 0 if there is no stale read. */
    readonly worstStalenessMs: number;
  };
}
