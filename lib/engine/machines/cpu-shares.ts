/** The default CPU shares of a program or a container. */
const PROGRAM = 1_024;

/** For work that the user is waiting for. Other programs still run, but more slowly. */
const AHEAD = 4 * PROGRAM;

export const BUILD_SHARES = AHEAD;

/** For simulated drives and links, because real hardware does not wait for its machine's CPUs. */
export const HARDWARE_SHARES = 128 * PROGRAM;

export interface SharesContext {
  /** Whether it yields CPU to the services of another cluster. */
  readonly yields: boolean;
  /** Whether the harness has real-time priority (real-time.ts). */
  readonly isHarnessFirst: boolean;
}

/**
 * Gives services priority over other programs on the host. With default shares, one busy program
 * takes a fifth of two CPUs from a control plane, whose requests then pile up. If the harness has
 * no real-time priority, services keep the default, or the harness's delay would be measured as
 * theirs.
 */
export function serviceShares({ yields, isHarnessFirst }: SharesContext): number {
  const usual = isHarnessFirst ? AHEAD : PROGRAM;
  return yields ? usual / 16 : usual;
}
