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
  const { processors, takenPercent, givenPercent } = work;
  const needed = neededOn(work, name);
  if (givenPercent >= needed) return undefined;
  return `this host may be too slow: ${name} needs about ${needed} % of one processor, and new programs get about ${givenPercent} % now, as others take ${takenPercent} % of the host's ${processors * 100} %${mostly(work)}`;
}

const neededOn = ({ pieceMs = REFERENCE_PIECE_MS }: HostWork, topology: string): number =>
  Math.round(
    ((processorNeeds().get(topology)?.underLoadPercent ?? 0) * pieceMs) / REFERENCE_PIECE_MS,
  );

const NAMED = { atMost: 3, fromPercent: 20 };

function mostly({ takers }: HostWork): string {
  const named = takers
    .filter(({ percent }) => percent >= NAMED.fromPercent)
    .slice(0, NAMED.atMost)
    .map(({ name, processes }) => (processes === 1 ? name : `${processes} × ${name}`));
  return named.length === 0 ? '' : ` (busiest: ${named.join(', ')})`;
}

/** The same as a check, for who asks what a host can do. It is no lack: a run goes on, and says so. */
export function checkProcessors(work: HostWork | undefined): Check {
  const name = 'processors';
  if (work === undefined) return { name, status: 'ok', found: 'this kernel does not tell' };
  const { processors, takenPercent, givenPercent } = work;
  const now = `${processors}; of their ${processors * 100} % others take ${takenPercent} % now${mostly(work)}, and new programs would get about ${givenPercent} %`;
  const all = [...processorNeeds().keys()];
  const short = all.filter((topology) => shortageOf(work, { name: topology }) !== undefined);
  if (short.length === 0) {
    return {
      name,
      status: 'ok',
      found: `${now}: enough for ${all.join(', ')} (of other topologies no need is known)`,
    };
  }
  const needs = short.map((topology) => `${topology} (${neededOn(work, topology)} %)`);
  return {
    ...{ name, status: 'ok' },
    found: `${now}: too little for ${needs.join(', ')}, whose runs may end unknown`,
    cure: CURE,
  };
}
