import type { EventOf, ProcessorUse, Recorder } from '../core/history.ts';
import type { Topology } from '../core/topology.ts';
import { memoryAvailableMiB, needsOf } from '../engine/preflight.ts';

/** What a formed cluster takes under load, in processors; while it forms, it gives way to the others. */
const USUALLY_TAKEN = 0.5;

/** Looks at a cluster under load, a second apart, that show what it takes. */
const LOOKS = 3;

/**
 * Watches a run, and tells once, as soon as its cluster stands and this host has room for another one like it:
 * processor time for both, and the memory that its topology may need.
 */
export function watchRoom(topology: Topology, tell: () => void): Recorder {
  const uses: ProcessorUse[] = [];
  let state: 'forming' | 'standing' | 'told' = 'forming';
  return {
    record: (event) => {
      if (event.type === 'phase') {
        if (event.phase === 'steady') state = 'standing';
        // What comes after the load shows nothing of what it takes.
        if (event.phase === 'final') state = 'told';
      }
      if (state !== 'standing' || event.type !== 'harness') return;
      uses.push(...used(event));
      if (!hasRoom(uses) || !hasMemory(topology)) return;
      state = 'told';
      tell();
    },
  };
}

const used = ({ processors }: EventOf<'harness'>): readonly ProcessorUse[] =>
  processors === undefined || processors === null ? [] : [processors];

/**
 * Whether others leave room for this cluster and one more that takes as much, or at least what clusters usually do. What
 * it takes is seen at first, before anything is harmed: with a machine away it is less.
 */
export function hasRoom(uses: readonly ProcessorUse[]): boolean {
  const [first] = uses;
  if (first === undefined || uses.length < LOOKS) return false;
  const taken = meanOf(uses.slice(0, LOOKS), takenIn);
  const byOthers = meanOf(uses.slice(-LOOKS), (use) => use.busyPercent - takenIn(use));
  return first.count * 100 - byOthers >= taken + Math.max(taken, USUALLY_TAKEN * 100);
}

const takenIn = ({ harnessPercent, servicesPercent }: ProcessorUse): number =>
  Object.values(servicesPercent).reduce((all, one) => all + one, harnessPercent);

const meanOf = (uses: readonly ProcessorUse[], of: (use: ProcessorUse) => number): number =>
  uses.reduce((all, use) => all + of(use), 0) / uses.length;

/** A kernel that does not tell holds nothing against it. */
const hasMemory = (topology: Topology): boolean =>
  (memoryAvailableMiB() ?? Number.POSITIVE_INFINITY) >= needsOf(topology).memoryMiB;
