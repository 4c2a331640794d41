import type { Completion } from '../../../core/history/format/load-events.ts';
import type { Counted } from '../examples.ts';

/** One attempt to write a whole object, or to delete it. Times are ms on one monotonic clock. */
export interface ObjectWrite {
  readonly id: number;
  readonly name: string;
  /** A label for findings. The order of writes comes from their times, not from this number. */
  readonly version: number;
  /** The checksum of the content. Undefined for a deletion. */
  readonly checksum: string | undefined;
  readonly invokedAt: number;
  /** Infinity while open. */
  readonly settledAt: number;
  /** `open` is treated as `info`: it is unknown whether and when the write took effect. */
  readonly outcome: Completion['type'] | 'open';
}

/** A read of one object that got a response. */
export interface ObjectRead {
  readonly id: number;
  readonly name: string;
  /** Undefined if the object does not exist. */
  readonly checksum: string | undefined;
  readonly invokedAt: number;
  readonly settledAt: number;
  readonly machine?: string;
}

/** The final state of one object on one machine, read after every write and every `ObjectRead`. */
export interface FinalObjectRead {
  readonly machine: string;
  readonly pass: 'live' | 'restarted';
  readonly name: string;
  readonly checksum: string | undefined;
  /** Position of its event in the history. */
  readonly evidence: number;
}

export interface ObjectsHistory {
  readonly writes: readonly ObjectWrite[];
  readonly reads: readonly ObjectRead[];
  readonly finalReads: readonly FinalObjectRead[];
}

/** Identifies a read: a read during the run by its id, a final read by its machine and pass. */
export type ObjectReadReference =
  | { readonly read: number }
  | Pick<FinalObjectRead, 'machine' | 'pass' | 'evidence'>;

/** Identifies a write in a finding. */
export type WriteReference = Pick<ObjectWrite, 'id' | 'version'>;

export interface CorruptObject {
  readonly name: string;
  readonly checksum: string;
  readonly seen: ObjectReadReference;
}

export interface PhantomObject extends CorruptObject {
  readonly kind: 'failed' | 'before-sent';
  readonly write: WriteReference;
}

/** A read that returned a version which later writes had replaced. */
export interface OutdatedObject {
  readonly name: string;
  readonly seen: ObjectReadReference;
  /**
   * The newest write that the read can have seen. Undefined for the state before the first write.
   */
  readonly held: WriteReference | undefined;
  /** The newest write that replaced it. */
  readonly newest: WriteReference;
}

export interface ResurrectedObject extends OutdatedObject {
  /**
   * `deleted`: `newest` is a deletion acknowledged before the read began. `inverted`: a read that
   * had completed before this one began had seen `newest`.
   */
  readonly kind: 'deleted' | 'inverted';
}

export interface ObjectsResult {
  /** The number of distinct object names. */
  readonly attempted: number;
  /** The number of distinct objects with an acknowledged write of content. */
  readonly acknowledged: number;
  /** Objects absent from a final read, though a write was acknowledged and no deletion explains it. */
  readonly lost: Counted<OutdatedObject> & {
    /** How many of these are absent from every final read. */
    readonly everywhere: number;
  };
  /** Final reads that returned a version older than the newest acknowledged one. */
  readonly reverted: Counted<OutdatedObject>;
  /** Reads that returned a checksum which was never written to that object. */
  readonly corrupt: Counted<CorruptObject>;
  /** Reads that returned the checksum of a write that failed or had not begun. */
  readonly phantoms: Counted<PhantomObject>;
  /** Reads during the run that missed a write which was acknowledged before they began. */
  readonly stale: Counted<OutdatedObject & { readonly stalenessMs: number }>;
  /**
   * Reads that returned a deleted version, or a version older than an earlier read had returned.
   */
  readonly resurrected: Counted<ResurrectedObject>;
  /** Reads that lack an unacknowledged object which an earlier, completed read had seen. */
  readonly vanished: Counted<OutdatedObject>;
}
