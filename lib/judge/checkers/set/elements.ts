import { countBefore, numbersOf, type Sequence, sortedBy } from '../../../core/sequence.ts';
import type { Add } from './types.ts';

/**
 * The distinct values that were sent, each with an index. Acknowledged values come first, in
 * acknowledgement order, then values with an unknown outcome, then values that definitely failed.
 * So "acknowledged", "may have happened" and "acknowledged before t" are each a prefix of the
 * indexes.
 */
export interface Elements {
  readonly size: number;
  /** Indexes below this were acknowledged. */
  readonly acknowledged: number;
  /** Indexes below this may have happened; the others failed. */
  readonly possible: number;
  readonly values: Float64Array;
  /**
   * The time of the first acknowledgement, in ms. Ascending below `acknowledged`, meaningless
   * above.
   */
  readonly acknowledgedAt: Float64Array;
  /** How many adds of the value may have happened, at least 1. */
  readonly attempts: Int32Array;
  readonly index: ValueIndex;
}

/**
 * Assigns an index to every value. A value that was sent more than once counts by its best outcome.
 */
export function elementsOf(adds: Sequence<Add>): Elements {
  const index = new ValueIndex(numbersOf(adds, ({ value }) => value));
  const columns = emptyColumns(adds.length);
  const inOrder = sortedBy(
    sortedBy(adds, ({ id }) => id),
    ({ settledAt }) => settledAt,
  );
  const ok = inOrder.filter(({ outcome }) => outcome === 'ok');
  const unknown = inOrder.filter(({ outcome }) => outcome === 'info' || outcome === 'open');
  const failed = inOrder.filter(({ outcome }) => outcome === 'fail');
  for (const add of ok) enter(add, index, columns);
  const acknowledged = index.size;
  for (const add of unknown) enter(add, index, columns);
  const possible = index.size;
  for (const add of failed) if (index.indexOf(add.value) < 0) enter(add, index, columns);
  return { size: index.size, acknowledged, possible, values: index.values, ...columns, index };
}

/** How many elements were acknowledged before a time. They have the first indexes. */
export function acknowledgedBefore(
  { acknowledged, acknowledgedAt }: Elements,
  time: number,
): number {
  return countBefore(acknowledgedAt.subarray(0, acknowledged), (at) => at < time);
}

function emptyColumns(size: number) {
  return {
    acknowledgedAt: new Float64Array(size),
    attempts: new Int32Array(size),
  };
}

function enter(add: Add, index: ValueIndex, columns: ReturnType<typeof emptyColumns>): void {
  const known = index.indexOf(add.value);
  const element = known < 0 ? index.add(add.value) : known;
  if (known < 0) columns.acknowledgedAt[element] = add.settledAt;
  columns.attempts[element] = (columns.attempts[element] ?? 0) + 1;
}

/** Direct addressing is used if the range of values needs at most this many slots per value. */
const WINDOW = 4;
const doubles = new Float64Array(1);
const halves = new Uint32Array(doubles.buffer);

/**
 * Maps values to indexes. Integers in a narrow range, as workloads produce them, are addressed
 * directly. Other values use open addressing with linear probing (Knuth, TAOCP 3, section 6.4,
 * algorithm L). Probing causes CPU cache misses, so the value that followed the previous value in
 * the last read is tried first: reads mostly list their elements in the same order.
 */
export class ValueIndex {
  /** Index + 1 of the value in a slot; 0 for none. */
  readonly #slots: Int32Array;
  readonly #values: Float64Array;
  /** For each index, the index that was looked up after it last time. It is only a guess. */
  readonly #successors: Int32Array;
  #previous = 0;
  /** The smallest value of the directly addressed range. Undefined if values are hashed. */
  readonly #base: number | undefined;
  #size = 0;

  /** `spread` is every value that will be added, in any order, repeats allowed. */
  constructor(spread: Float64Array) {
    this.#values = new Float64Array(spread.length);
    this.#base = windowBase(spread);
    const slots = 2 ** Math.ceil(Math.log2(Math.max(1, spread.length) * 2));
    this.#successors = new Int32Array(this.#base === undefined ? spread.length : 0);
    this.#slots = new Int32Array(this.#base === undefined ? slots : spread.length * WINDOW);
  }

  get size(): number {
    return this.#size;
  }

  /** The values in the order of their indexes. */
  get values(): Float64Array {
    return this.#values.subarray(0, this.#size);
  }

  /** The value's index, or -1 if it has none. */
  indexOf(value: number): number {
    if (this.#base === undefined) return this.#hashedIndexOf(value);
    const slot = value - this.#base;
    return slot >= 0 && slot < this.#slots.length && Math.floor(value) === value
      ? (this.#slots[slot] ?? 0) - 1
      : -1;
  }

  /** Gives the next index to a value that has none; -0 becomes 0. */
  add(value: number): number {
    const slot = this.#base === undefined ? this.#probe(value) : value - this.#base;
    this.#values[this.#size] = value + 0;
    this.#size += 1;
    this.#slots[slot] = this.#size;
    return this.#size - 1;
  }

  #hashedIndexOf(value: number): number {
    const guess = this.#successors[this.#previous] ?? 0;
    if (guess < this.#size && this.#values[guess] === value) {
      this.#previous = guess;
      return guess;
    }
    const index = (this.#slots[this.#probe(value)] ?? 0) - 1;
    if (index < 0) return index;
    this.#successors[this.#previous] = index;
    this.#previous = index;
    return index;
  }

  /** The slot that holds a value, or the free one where it belongs. */
  #probe(value: number): number {
    const mask = this.#slots.length - 1;
    let slot = hash(value) & mask;
    for (;;) {
      const index = (this.#slots[slot] ?? 0) - 1;
      if (index < 0 || this.#values[index] === value) return slot;
      slot = (slot + 1) & mask;
    }
  }
}

/**
 * The smallest value, if all values are integers in a range that is narrow enough for direct
 * addressing.
 */
function windowBase(values: Float64Array): number | undefined {
  let [low, high] = [Number.POSITIVE_INFINITY, Number.NEGATIVE_INFINITY];
  for (const value of values) {
    if (!Number.isSafeInteger(value)) return undefined;
    if (value < low) low = value;
    if (value > high) high = value;
  }
  return high - low < values.length * WINDOW ? low : undefined;
}

/** Hashes the 64 bits of a double to 32 bits (MurmurHash3, fmix32). 0 and -0 get the same hash. */
function hash(value: number): number {
  doubles[0] = value + 0;
  let mixed = (halves[0] ?? 0) ^ Math.imul(halves[1] ?? 0, 0x9e3779b1);
  mixed = Math.imul(mixed ^ (mixed >>> 16), 0x85ebca6b);
  mixed = Math.imul(mixed ^ (mixed >>> 13), 0xc2b2ae35);
  return mixed ^ (mixed >>> 16);
}
