import { counted } from '../examples.ts';
import { type Elements, elementsOf } from './elements.ts';
import { Flickers, type ScannedRead, StaleReads } from './incomplete-reads.ts';
import type { FinalRead, Read, ReadReference, SetHistory, SetResult } from './types.ts';

/**
 * Checks the reads of a grow-only set for duplicates, flicker and staleness. An add with an unknown
 * outcome may or may not be present; only what reads saw counts. Reads and adds at the same instant
 * are concurrent. A read of some ranges says nothing about the elements outside them. Its check
 * takes time in proportion to those ranges. measures/data-models/set.ts counts lost, phantom and divergent elements.
 *
 * Based on jepsen.checker/set-full, with three differences. Jepsen's search for duplicates cannot
 * find any (it tests for multiplicities below 1), it does not report flicker, and it uses only the
 * last read.
 */
export function checkSet(history: SetHistory): SetResult {
  const elements = elementsOf(history.adds);
  const reads = inOrder([...history.reads]);
  const finals = history.finalReads.toSorted((one, other) => one.evidence - other.evidence);
  const scanner = new Scanner(elements);
  const scan = { elements, reads, finals, scanner };
  const isLast = presentAtEnd(scan);
  const staleReads = new StaleReads(elements, (element) => finals.length > 0 && !isLast(element));
  const flickers = new Flickers(elements, isLast);
  for (const [position, read] of reads.entries()) {
    const contents = scanner.scan(read.elements, position);
    const scanned = { ...contents, read, lacking: lackingIn(read, contents.has, elements) };
    staleReads.inspect(scanned);
    flickers.inspect(scanned);
  }
  return {
    duplicates: duplicatesIn(scan),
    neverSent: scanner
      .neverSent()
      .map(({ value, position }) => ({ value, seen: readAt(position, scan) })),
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

/** Whether an element may have been added, and is in every final read, or else in the last read. */
function presentAtEnd({ elements, reads, finals, scanner }: Scan): (element: number) => boolean {
  const ends = finals.length > 0 ? finals : reads.slice(-1);
  const first = finals.length > 0 ? reads.length : reads.length - 1;
  const copies = new Uint16Array(elements.size);
  for (const [at, read] of ends.entries())
    for (const element of scanner.scan(read.elements, first + at).present)
      copies[element] = (copies[element] ?? 0) + 1;
  return (element) => element < elements.possible && copies[element] === ends.length;
}

function lackingIn(
  { within }: Read,
  has: ScannedRead['has'],
  { index }: Elements,
): ScannedRead['lacking'] {
  return within?.flatMap(([from, until]) => {
    const lacking: number[] = [];
    for (let value = from; value < until; value += 1) {
      const element = index.indexOf(value);
      if (element >= 0 && !has(element)) lacking.push(element);
    }
    return lacking;
  });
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

/** The most copies of a value in any one read, and the position of that read. */
interface Multiplicity {
  readonly value: number;
  readonly times: number;
  readonly position: number;
}

/** Converts reads into sets of indexes, and records the duplicates in them. */
class Scanner {
  readonly #elements: Elements;
  /** For each element, the number of the last scan that found it. */
  readonly #foundIn: Int32Array;
  #scans = 0;
  /** The number of extra copies of each element in the current read. All 0 between reads. */
  readonly #repeats: Int32Array;
  readonly #most: Int32Array;
  readonly #mostIn: Int32Array;
  /** The values that were never sent. */
  readonly #neverSent = new Map<number, Multiplicity>();

  constructor(elements: Elements) {
    this.#elements = elements;
    this.#foundIn = new Int32Array(elements.size);
    this.#repeats = new Int32Array(elements.size);
    this.#most = new Int32Array(elements.size);
    this.#mostIn = new Int32Array(elements.size);
  }

  /** Returns the elements of a read. `position` identifies the read in findings. `has` holds until the next scan. */
  scan(elements: ArrayLike<number>, position: number): Pick<ScannedRead, 'present' | 'has'> {
    const { index } = this.#elements;
    const [foundIn, scan] = [this.#foundIn, ++this.#scans];
    const present: number[] = [];
    const neverSent = new Map<number, number>();
    const repeated: number[] = [];
    for (let at = 0; at < elements.length; at += 1) {
      const value = elements[at] ?? Number.NaN;
      const element = index.indexOf(value);
      if (element < 0) {
        neverSent.set(value, (neverSent.get(value) ?? 0) + 1);
        continue;
      }
      if (foundIn[element] === scan) this.#repeat(element, repeated);
      else present.push(element);
      foundIn[element] = scan;
    }
    this.#settle(repeated, neverSent, position);
    return { present, has: (element) => foundIn[element] === scan };
  }

  /** The values that a read contained more often than they can have been added, sorted by value. */
  duplicates(): readonly Multiplicity[] {
    const { attempts, values } = this.#elements;
    const found = [...this.#neverSent.values()].filter(({ times }) => times > 1);
    for (const [element, times] of this.#most.entries()) {
      if (times <= Math.max(1, attempts[element] ?? 0)) continue;
      const position = this.#mostIn[element] ?? 0;
      found.push({ value: values[element] ?? 0, times, position });
    }
    return found.sort((one, other) => one.value - other.value);
  }

  neverSent(): readonly Multiplicity[] {
    return [...this.#neverSent.values()].sort((one, other) => one.value - other.value);
  }

  #repeat(element: number, repeated: number[]): void {
    const repeats = this.#repeats[element] ?? 0;
    if (repeats === 0) repeated.push(element);
    this.#repeats[element] = repeats + 1;
  }

  #settle(
    repeated: readonly number[],
    neverSent: ReadonlyMap<number, number>,
    position: number,
  ): void {
    for (const element of repeated) {
      const times = (this.#repeats[element] ?? 0) + 1;
      this.#repeats[element] = 0;
      if (times <= (this.#most[element] ?? 0)) continue;
      this.#most[element] = times;
      this.#mostIn[element] = position;
    }
    for (const [value, times] of neverSent) {
      if (times <= (this.#neverSent.get(value)?.times ?? 0)) continue;
      this.#neverSent.set(value, { value, times, position });
    }
  }
}
