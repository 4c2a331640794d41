import { EXAMPLES, Worst } from '../examples.ts';
import { acknowledgedBefore, type Elements } from './elements.ts';
import type { Flicker, Read, SetResult, StaleRead } from './types.ts';

/** A read, with its elements as indexes. */
export interface ScannedRead {
  readonly read: Read;
  readonly present: readonly number[];
  /** The elements in its ranges that it lacks. Undefined for a read of the whole set. */
  readonly lacking: readonly number[] | undefined;
  has(element: number): boolean;
}

/** Consecutive reads that all cover an element, and lack it. */
interface Absence {
  readonly element: number;
  /** The ids of the first few of them. */
  readonly reads: number[];
  readonly from: number;
  until: number;
}

/**
 * Finds elements that one read contained, a later read lacked, and that are present at the end. A
 * missing element that no read has contained yet counts as staleness instead. It gets the reads in
 * order of invocation.
 */
export class Flickers {
  readonly #elements: Elements;
  readonly #isLast: (element: number) => boolean;
  /** The elements that any read has contained. */
  readonly #seen: number[] = [];
  /** For each element, the read that contained it and completed first. */
  readonly #seenAt: Float64Array;
  readonly #seenBy: Float64Array;
  readonly #open = new Map<number, Absence>();
  readonly #flickered = new Set<number>();
  readonly #worst = new Worst<Absence>(byDuration);

  /** @param isLast whether an element is present at the end. Other elements count as lost. */
  constructor(elements: Elements, isLast: (element: number) => boolean) {
    this.#elements = elements;
    this.#isLast = isLast;
    this.#seenAt = new Float64Array(elements.size).fill(Number.POSITIVE_INFINITY);
    this.#seenBy = new Float64Array(elements.size);
  }

  inspect({ read: { id, invokedAt, settledAt }, present, lacking, has }: ScannedRead): void {
    for (const element of lacking ?? this.#seen.filter((one) => !has(one))) {
      if (!((this.#seenAt[element] ?? 0) < invokedAt && this.#isLast(element))) continue;
      const begun = { element, reads: [], from: invokedAt, until: settledAt };
      const absence = this.#open.getOrInsert(element, begun);
      if (absence.reads.length < EXAMPLES) absence.reads.push(id);
      absence.until = Math.max(absence.until, settledAt);
      this.#flickered.add(element);
    }
    for (const element of present) {
      if (this.#open.size > 0) this.#close(element);
      const seenAt = this.#seenAt[element] ?? 0;
      if (seenAt === Number.POSITIVE_INFINITY) this.#seen.push(element);
      if (settledAt >= seenAt) continue;
      this.#seenAt[element] = settledAt;
      this.#seenBy[element] = id;
    }
  }

  result(): SetResult['flicker'] {
    for (const element of this.#open.keys()) this.#close(element);
    const { count, examples } = this.#worst.counted();
    return {
      count,
      examples: examples.map((absence) => this.#describe(absence)),
      elements: this.#flickered.size,
    };
  }

  #close(element: number): void {
    const absence = this.#open.get(element);
    if (absence !== undefined) this.#worst.offer(absence);
    this.#open.delete(element);
  }

  #describe({ element, reads, from, until }: Absence): Flicker {
    return {
      value: this.#elements.values[element] ?? Number.NaN,
      seenBy: this.#seenBy[element] ?? Number.NaN,
      absent: reads,
      durationMs: until - from,
    };
  }
}

function byDuration(one: Absence, other: Absence): number {
  const longer = other.until - other.from - (one.until - one.from);
  return longer || one.from - other.from || one.element - other.element;
}

/** Finds reads that lack elements acknowledged before they began. */
export class StaleReads {
  readonly #elements: Elements;
  readonly #isLost: (element: number) => boolean;
  readonly #worst = new Worst<StaleRead>(byStaleness);

  constructor(elements: Elements, isLost: (element: number) => boolean) {
    this.#elements = elements;
    this.#isLost = isLost;
  }

  inspect({ read: { id, invokedAt }, lacking, has }: ScannedRead): void {
    const end = acknowledgedBefore(this.#elements, invokedAt);
    const missing = lacking?.filter((element) => element < end) ?? [];
    if (lacking === undefined)
      for (let element = 0; element < end; element += 1) if (!has(element)) missing.push(element);
    if (missing.length === 0) return;
    const oldest = missing
      // An element that is also missing at the end is data loss, not lag.
      .filter((element) => !this.#isLost(element))
      .reduce(
        (at, element) => Math.min(at, this.#elements.acknowledgedAt[element] ?? at),
        invokedAt,
      );
    this.#worst.offer({ read: id, missing: missing.length, stalenessMs: invokedAt - oldest });
  }

  result(): SetResult['staleReads'] {
    const all = this.#worst.counted();
    return { ...all, worstStalenessMs: all.examples[0]?.stalenessMs ?? 0 };
  }
}

function byStaleness(one: StaleRead, other: StaleRead): number {
  return (
    other.stalenessMs - one.stalenessMs || other.missing - one.missing || one.read - other.read
  );
}
