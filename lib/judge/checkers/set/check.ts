import { counted } from '../examples.ts';
import { type Bits, combine, firstBits } from './bits.ts';
import { type Elements, elementsOf } from './elements.ts';
import { Flickers } from './flicker.ts';
import { Scanner } from './scanner.ts';
import { Sightings } from './sightings.ts';
import { StaleReads } from './stale-reads.ts';
import type { FinalRead, Read, ReadReference, SetHistory, SetResult } from './types.ts';

/**
 * Checks the reads of a grow-only set for duplicates, flicker and staleness. An add with an unknown
 * outcome may or may not be present; only what reads saw counts. Reads and adds at the same instant
 * are concurrent. measures/data-models/set.ts counts lost, phantom and divergent elements.
 *
 * Based on jepsen.checker/set-full, with three differences. Jepsen's search for duplicates cannot
 * find any (it tests for multiplicities below 1), it does not report flicker, and it uses only the
 * last read.
 */
export function checkSet(history: SetHistory): SetResult {
  const elements = elementsOf(history.adds);
  const reads = inOrder(history.reads);
  const finals = history.finalReads.toSorted((one, other) => one.evidence - other.evidence);
  const scanner = new Scanner(elements);
  const scan = { elements, reads, finals, scanner };
  const { last, lost } = finalState(scan);
  const seen = new Sightings(elements);
  const staleReads = new StaleReads(elements, lost);
  const flickers = new Flickers({ elements, reads, last, seenIn: seen.seenIn });
  for (const [position, read] of reads.entries()) {
    seen.learnUntil(read.invokedAt);
    const present = scanner.scan(read.elements, position);
    const scanned = { read, position, present, seen: seen.bits };
    staleReads.inspect(scanned);
    flickers.inspect(scanned);
    seen.add(read, position, present);
  }
  return {
    duplicates: duplicatesIn(scan),
    flicker: flickers.result(),
    staleReads: staleReads.result(),
  };
}

/** The reads in order of invocation. */
function inOrder(reads: readonly Read[]): readonly Read[] {
  return reads.toSorted(
    (one, other) =>
      one.invokedAt - other.invokedAt || one.settledAt - other.settledAt || one.id - other.id,
  );
}

/** Positions number the reads during the run in order of invocation, followed by the final reads. */
interface Scan {
  readonly elements: Elements;
  readonly reads: readonly Read[];
  readonly finals: readonly FinalRead[];
  readonly scanner: Scanner;
}

/**
 * `last` has the elements that may have been added and are in every final read, or else in the last
 * read. `lost` has the acknowledged elements that a final read lacks.
 */
function finalState({ elements, reads, finals, scanner }: Scan): { last: Bits; lost: Bits } {
  const { size, possible, acknowledged } = elements;
  const contents =
    finals.length > 0
      ? finals.map((read, at) => scanner.scan(read.elements, reads.length + at))
      : [scanner.scan(reads.at(-1)?.elements ?? [], reads.length - 1)];
  const last = contents.reduce(
    (all, one) => combine(all, one, (a, b) => a & b),
    firstBits(possible, size),
  );
  const expected = firstBits(finals.length > 0 ? acknowledged : 0, size);
  return { last, lost: combine(expected, last, (a, b) => a & ~b) };
}

function duplicatesIn(scan: Scan): SetResult['duplicates'] {
  const { count, examples } = counted(
    scan.scanner
      .duplicates()
      .toSorted((one, other) => other.times - one.times || one.value - other.value),
  );
  return {
    count,
    examples: examples.map(({ position, ...one }) => ({ ...one, seen: readAt(position, scan) })),
  };
}

function readAt(position: number, { reads, finals }: Scan): ReadReference {
  const final = finals[position - reads.length];
  if (final === undefined) return { read: reads[position]?.id ?? Number.NaN };
  const { machine, pass, evidence } = final;
  return { machine, pass, evidence };
}
