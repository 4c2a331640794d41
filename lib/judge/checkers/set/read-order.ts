import type { Elements } from './elements.ts';
import type { Finals } from './final-reads.ts';
import type { Seen } from './sightings.ts';
import type { Read, ReadReference } from './types.ts';

/** The contents of all reads, and a function that identifies a read by its position. */
export interface Scanned {
  readonly elements: Elements;
  readonly finals: Finals;
  readonly seen: Seen;
  readonly referTo: (position: number) => ReadReference;
}

/** The reads in order of invocation. */
export function inOrder(reads: readonly Read[]): readonly Read[] {
  return reads.toSorted(
    (one, other) =>
      one.invokedAt - other.invokedAt || one.settledAt - other.settledAt || one.id - other.id,
  );
}

/**
 * Positions number the reads during the run in order of invocation, followed by the final reads.
 */
export function referrer(reads: readonly Read[], finals: Finals): Scanned['referTo'] {
  return (position) => {
    const final = finals.reads[position - reads.length];
    if (final === undefined) return { read: reads[position]?.id ?? Number.NaN };
    const { machine, pass, evidence } = final.read;
    return { machine, pass, evidence };
  };
}
