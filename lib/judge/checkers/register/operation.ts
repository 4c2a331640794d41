interface Attempt {
  /** Unique in the history. Evidence refers to an operation by this id. */
  readonly id: number;
  /** The client that sent it. */
  readonly clientIndex: number;
  /** The register. */
  readonly key: number;
  /** ms on one monotonic clock. */
  readonly invokedAt: number;
  /** ms on the same clock, not before `invokedAt`. Infinity if there is no response yet. */
  readonly settledAt: number;
  /**
   * `ok`: it happened. `fail`: it definitely did not happen. `info`: it may have happened, or may
   * happen later.
   */
  readonly outcome: 'ok' | 'fail' | 'info';
}

export interface ReadOperation extends Attempt {
  readonly f: 'read';
  readonly value?: undefined;
  /**
   * The value that was read; null if the register was never written. A read without it is ignored.
   */
  readonly output?: number | null;
}

export interface WriteOperation extends Attempt {
  readonly f: 'write';
  readonly value: number;
  readonly output?: undefined;
}

/**
 * Compare and set: writes `next` if the register holds `expected`. Null expects a register that was
 * never written.
 *
 * A cas that reports a mismatch is `ok` with the output `mismatch`, because it saw another value.
 * Recording it as `fail`, as Jepsen does, would lose that information.
 */
export interface CasOperation extends Attempt {
  readonly f: 'cas';
  readonly value: readonly [expected: number | null, next: number];
  readonly output?: 'mismatch';
}

export type RegisterOperation = ReadOperation | WriteOperation | CasOperation;

/** The value of a register; null if it was never written. */
export type RegisterValue = number | null;
