import { type Bits, combine, firstBits, noBits } from './bits.ts';
import { acknowledgedBefore, type Elements } from './elements.ts';
import type { Finals } from './final-reads.ts';
import { Flickers } from './flicker.ts';
import type { Scanner } from './scanner.ts';
import { type Seen, Sightings } from './sightings.ts';
import { StaleReads } from './stale-reads.ts';
import type { Read, SetResult } from './types.ts';

interface Reads {
  readonly elements: Elements;
  /** In order of invocation. */
  readonly reads: readonly Read[];
  readonly finals: Finals;
  readonly scanner: Scanner;
}

/** The findings from the reads during the run. */
export interface ReadFindings extends Pick<SetResult, 'flicker' | 'staleReads'> {
  readonly seen: Seen;
  /**
   * Elements that were seen or acknowledged before the final reads. Without final reads: before the
   * last read began.
   */
  readonly known: Bits;
  /** Elements that a read lacked although they were known before it began. */
  readonly stale: Bits;
}

/**
 * The elements that may have been added and are in every final read. Without final reads, the last
 * read is used.
 */
export function presentAtEnd({ elements, reads, finals, scanner }: Reads): Bits {
  const possible = firstBits(elements.possible, elements.size);
  const read = reads.at(-1);
  if (finals.reads.length === 0 && read === undefined) return noBits(elements.size);
  const last =
    finals.reads.length > 0 || read === undefined
      ? finals.everywhere
      : scanner.scan(read.elements, reads.length - 1).present;
  return combine(last, possible, (held, sent) => held & sent);
}

/**
 * Visits every read once, in order of invocation, together with the elements that were seen before
 * it began.
 */
export function scanReads({
  elements,
  reads,
  finals,
  scanner,
  last,
}: Reads & { readonly last: Bits }): ReadFindings {
  const sightings = new Sightings(elements);
  const { seen } = sightings;
  const staleReads = new StaleReads(elements, finals.lost);
  const flickers = new Flickers({ elements, reads, last, seenIn: seen.seenIn });
  let known = noBits(elements.size);
  for (const [position, read] of reads.entries()) {
    sightings.learnUntil(read.invokedAt);
    const { present } = scanner.scan(read.elements, position);
    const swept = { read, position, present, seen: seen.bits };
    staleReads.inspect(swept);
    flickers.inspect(swept);
    if (position === reads.length - 1) known = knownBefore(read.invokedAt, elements, seen);
    sightings.add(read, position, present);
  }
  sightings.learnAll();
  if (finals.reads.length > 0) known = knownBefore(Number.POSITIVE_INFINITY, elements, seen);
  const flicker = flickers.result();
  const stale = combine(staleReads.late, flickers.flickered, (one, other) => one | other);
  return { seen, known, stale, flicker, staleReads: staleReads.result() };
}

function knownBefore(time: number, elements: Elements, { bits }: Seen): Bits {
  const acknowledged = firstBits(acknowledgedBefore(elements, time), elements.size);
  const possible = firstBits(elements.possible, elements.size);
  return bits.map((word, at) => (word | (acknowledged[at] ?? 0)) & (possible[at] ?? 0));
}
