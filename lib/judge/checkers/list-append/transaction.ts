/** Adds one element to the end of the list under a key; the element is unique for its key. */
export interface Append {
  readonly f: 'append';
  readonly key: number;
  readonly value: number;
}

/** Reads the whole list under a key. `value` is undefined if the client got no result. */
export interface Read {
  readonly f: 'r';
  readonly key: number;
  readonly value: readonly number[] | undefined;
}

export type MicroOp = Append | Read;

/**
 * One transaction as its client saw it.
 *
 * Times are ms on one monotonic clock. `settledAt` is Infinity while the transaction is open. `ok`:
 * committed. `fail`: definitely aborted. `info`: the outcome is unknown, so its appends may or may
 * not be visible.
 */
export interface Transaction {
  readonly id: number;
  readonly clientIndex: number;
  readonly invokedAt: number;
  readonly settledAt: number;
  readonly outcome: 'ok' | 'fail' | 'info';
  readonly ops: readonly MicroOp[];
}
