import { type HostWork, REFERENCE_PIECE_MS } from '../../lib/engine/host-work.ts';

/** What the dearer clusters take under load, with the harness, where a piece of work takes `REFERENCE_PIECE_MS`. */
const PROCESSORS_A_CLUSTER = 0.4;

/**
 * How many clusters a host carries while all of them serve, by its speed. Idle processors do not tell that: a cluster
 * takes little during an outage, and more than ever after it.
 *
 * The middle one of several looks counts: a single one may meet a slow moment, and would set the pace of a whole run.
 */
export function clustersCarried(looks: readonly (HostWork | undefined)[]): number {
  const ascending = looks.map(carriedBy).toSorted((one, other) => one - other);
  return ascending[Math.floor((ascending.length - 1) / 2)] ?? Infinity;
}

function carriedBy(work: HostWork | undefined): number {
  if (work === undefined) return Infinity;
  const { processors, pieceMs = Infinity } = work;
  const each = (PROCESSORS_A_CLUSTER * pieceMs) / REFERENCE_PIECE_MS;
  return Math.max(processors, Math.floor(processors / each));
}
