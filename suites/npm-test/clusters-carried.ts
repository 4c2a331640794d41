import { type HostWork, REFERENCE_PIECE_MS } from '../../lib/engine/host-work.ts';

/** What the dearer clusters take under load, with the harness, where a piece of work takes `REFERENCE_PIECE_MS`. */
const PROCESSORS_A_CLUSTER = 0.4;

/**
 * How many clusters a host carries while all of them serve, by its speed. Idle processors do not tell that: a cluster
 * takes little during an outage, and more than ever after it.
 */
export function clustersCarried(work: HostWork | undefined): number {
  if (work === undefined) return Infinity;
  const { processors, pieceMs = Infinity } = work;
  const each = (PROCESSORS_A_CLUSTER * pieceMs) / REFERENCE_PIECE_MS;
  return Math.max(processors, Math.floor(processors / each));
}
