import { type HostWork, REFERENCE_PIECE_MS } from '../../lib/engine/host-work.ts';

/** The rest is for the engine, and for clusters that form or are read in the end. */
const FOR_WHAT_IS_MEASURED = 0.78;

/**
 * How much the clusters that are measured at one time may demand together, by the speed of a host. Idle processors do
 * not tell that: a cluster takes little during an outage, and more than ever after it.
 */
export function processorsCarried({
  processors,
  pieceMs,
}: Pick<HostWork, 'processors' | 'pieceMs'>): number {
  // A short measurement that found the host fast is not relied on; one that did not end found it slow.
  const speed = pieceMs === undefined ? 0 : Math.min(1, REFERENCE_PIECE_MS / pieceMs);
  return FOR_WHAT_IS_MEASURED * processors * speed;
}
