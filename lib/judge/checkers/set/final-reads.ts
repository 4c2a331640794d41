import { type Bits, combine, firstBits, noBits } from './bits.ts';
import type { Elements } from './elements.ts';
import type { ReadContents, Scanner } from './scanner.ts';
import type { FinalRead } from './types.ts';

/** A final read and its contents. */
export interface ScannedFinal extends ReadContents {
  readonly read: FinalRead;
  readonly position: number;
}

/** All final reads together. */
export interface Finals {
  readonly reads: readonly ScannedFinal[];
  /** The elements in every final read. Empty without final reads. */
  readonly everywhere: Bits;
  /** The elements in at least one final read. */
  readonly anywhere: Bits;
  /** The acknowledged elements that a final read lacks. Empty without final reads. */
  readonly lost: Bits;
}

/** Scans the final reads. Their positions start at `before`, the number of reads during the run. */
export function scanFinals(
  finalReads: readonly FinalRead[],
  before: number,
  elements: Elements,
  scanner: Scanner,
): Finals {
  const reads = finalReads
    .toSorted((one, other) => one.evidence - other.evidence)
    .map((read, at) => ({
      read,
      position: before + at,
      ...scanner.scan(read.elements, before + at),
    }));
  const { size } = elements;
  const everywhere = intersection(reads, size);
  const known = firstBits(reads.length > 0 ? elements.acknowledged : 0, size);
  const lost = combine(known, everywhere, (acknowledged, held) => acknowledged & ~held);
  return { reads, everywhere, anywhere: union(reads, size), lost };
}

/** The elements in all of the reads. Empty if there are no reads. */
export function intersection(reads: readonly ReadContents[], size: number): Bits {
  return reads
    .map(({ present }) => present)
    .reduce(
      (one, other) => combine(one, other, (a, b) => a & b),
      firstBits(reads.length > 0 ? size : 0, size),
    );
}

/** The elements in at least one of the reads. */
export function union(reads: readonly ReadContents[], size: number): Bits {
  return reads
    .map(({ present }) => present)
    .reduce((one, other) => combine(one, other, (a, b) => a | b), noBits(size));
}
