import type { CpuUse } from '../../core/history/format/run-events.ts';
import type { EventOf, Recorder } from '../../core/history/history.ts';
import type { Topology } from '../../core/model/topology.ts';
import { memoryAvailableMiB, needsOf } from '../../platforms/docker/setup/preflight.ts';

/**
 * The CPUs that a formed cluster typically uses under load. While it forms, it yields to the
 * others.
 */
const TYPICAL_CPUS = 0.5;

/** The number of one-second samples under load that determine a cluster's CPU use. */
const SAMPLES = 3;

/**
 * Watches a run, and calls back once when its cluster is running and this host has capacity for
 * another one like it: CPU for both, and the memory that its topology may need.
 */
export function watchCapacity(topology: Topology, onCapacity: () => void): Recorder {
  const uses: CpuUse[] = [];
  let state: 'forming' | 'running' | 'reported' = 'forming';
  return {
    record: (event) => {
      if (event.type === 'phase') {
        if (event.phase === 'steady') state = 'running';
        // Samples after the load has stopped do not show its CPU use.
        if (event.phase === 'final') state = 'reported';
      }
      if (state !== 'running' || event.type !== 'harness') return;
      uses.push(...used(event));
      if (!hasCpuCapacity(uses) || !hasMemory(topology)) return;
      state = 'reported';
      onCapacity();
    },
  };
}

const used = ({ cpuUse }: EventOf<'harness'>): readonly CpuUse[] =>
  cpuUse === undefined || cpuUse === null ? [] : [cpuUse];

/**
 * Whether other programs leave enough CPU for this cluster and a second one. The second is assumed
 * to use as much, and at least the typical amount. The use is taken from the first samples, before
 * any fault, because it drops while a machine is down.
 */
export function hasCpuCapacity(uses: readonly CpuUse[]): boolean {
  const [first] = uses;
  if (first === undefined || uses.length < SAMPLES) return false;
  const taken = meanOf(uses.slice(0, SAMPLES), takenIn);
  const byOthers = meanOf(uses.slice(-SAMPLES), (use) => use.busyPercent - takenIn(use));
  return first.count * 100 - byOthers >= taken + Math.max(taken, TYPICAL_CPUS * 100);
}

const takenIn = ({ harnessPercent, servicesPercent }: CpuUse): number =>
  Object.values(servicesPercent).reduce((all, one) => all + one, harnessPercent);

const meanOf = (uses: readonly CpuUse[], of: (use: CpuUse) => number): number =>
  uses.reduce((all, use) => all + of(use), 0) / uses.length;

/** True also if the kernel does not report the available memory. */
const hasMemory = (topology: Topology): boolean =>
  (memoryAvailableMiB() ?? Number.POSITIVE_INFINITY) >= needsOf(topology).memoryMiB;
