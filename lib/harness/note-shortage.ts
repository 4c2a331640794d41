import type { Progress } from '../core/progress.ts';
import type { Topology } from '../core/topology.ts';
import { measureHost } from '../engine/host-work.ts';
import { CPU_SHORTAGE_REMEDY, hasKnownNeeds, shortageOf } from './processor-needs.ts';

/** Warns the user if the host has too little CPU for a topology. The run continues. */
export async function warnOfCpuShortage(topology: Topology, note: Progress): Promise<void> {
  if (!hasKnownNeeds(topology)) return;
  const work = await measureHost();
  const shortage = work === undefined ? undefined : shortageOf(work, topology);
  if (shortage !== undefined)
    note(`${shortage}; the run continues, but its verdict may be unknown. ${CPU_SHORTAGE_REMEDY}`);
}
