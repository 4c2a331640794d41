import type { Topology } from '../core/topology.ts';
import { type HostWork, REFERENCE_PIECE_MS } from '../engine/host-work.ts';
import type { Check } from '../engine/preflight.ts';
import { processorNeeds } from '../systems/index.ts';

export const CURE =
  'Stop what else runs on this host (top shows it), or take one with more or faster processors.';

export const hasKnownNeeds = ({ name }: Pick<Topology, 'name'>): boolean =>
  processorNeeds().has(name);

/**
 * A sentence for a host on which a topology gets less processor time than it needs, at the host's own
 * speed. Undefined where it gets enough, or nobody has measured what it needs.
 */
export function shortageOf(work: HostWork, { name }: Pick<Topology, 'name'>): string | undefined {
  const { processors, takenPercent, givenPercent, pieceMs = REFERENCE_PIECE_MS } = work;
  const needed = Math.round(
    ((processorNeeds().get(name)?.underLoadPercent ?? 0) * pieceMs) / REFERENCE_PIECE_MS,
  );
  if (givenPercent >= needed) return undefined;
  return `this host may be too slow: ${name} needs about ${needed} % of one processor, and gets about ${givenPercent} % now, as others take ${takenPercent} % of its ${processors * 100} %`;
}

/** The same as a check, for who asks what a host can do. It is no lack: a run goes on, and says so. */
export function checkProcessors(work: HostWork | undefined): Check {
  const name = 'processors';
  if (work === undefined) return { name, status: 'ok', found: 'this kernel does not tell' };
  const { processors, takenPercent, givenPercent } = work;
  const now = `${processors}; of their ${processors * 100} % others take ${takenPercent} % now, and a cluster gets about ${givenPercent} %`;
  const all = [...processorNeeds().keys()];
  const short = all.filter((topology) => shortageOf(work, { name: topology }) !== undefined);
  if (short.length === 0) {
    return { name, status: 'ok', found: `${now}: enough for ${all.join(', ')}` };
  }
  return {
    ...{ name, status: 'ok' },
    found: `${now}: too little for ${short.join(', ')}, whose runs may end unknown`,
    cure: CURE,
  };
}
