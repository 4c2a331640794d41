/** What a program has of processors that others want as well, and a container unless it is told otherwise. */
const PROGRAM = 1_024;

/** Of what somebody waits for: others still get on, more slowly. */
const AHEAD = 4 * PROGRAM;

export const BUILD_SHARES = AHEAD;

/** Of a drive and of a link: hardware does not wait for the processors of its machine. */
export const HARDWARE_SHARES = 128 * PROGRAM;

export interface Standing {
  /** Whether it gives way to the services of another cluster. */
  readonly yields: boolean;
  /** Whether the harness has real time (punctuality.ts). */
  readonly isHarnessFirst: boolean;
}

/**
 * Services go before what else runs on the host: with the shares of a program, one busy neighbour takes a fifth of two
 * processors from a control plane, whose requests then pile up. Not before a harness without real time: its delay would
 * be taken for theirs.
 */
export function serviceShares({ yields, isHarnessFirst }: Standing): number {
  const usual = isHarnessFirst ? AHEAD : PROGRAM;
  return yields ? usual / 16 : usual;
}
