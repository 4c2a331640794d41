/**
 * The read-only part of an array that the measures use. An array is one, and so is a view of the
 * columns of a history. A view builds each item when it is read, so millions of items take no memory
 * as objects.
 *
 * Two reads of a view return equal objects, not the same one. Its `map` runs at every read.
 */
export interface Sequence<T> extends Iterable<T> {
  readonly length: number;
  at(index: number): T | undefined;
  slice(from?: number, until?: number): Sequence<T>;
  map<Mapped>(mapped: (item: T, index: number) => Mapped): Sequence<Mapped>;
  filter<Kept extends T>(isKept: (item: T, index: number) => item is Kept): Sequence<Kept>;
  filter(isKept: (item: T, index: number) => unknown): Sequence<T>;
  findIndex(isWanted: (item: T) => unknown): number;
  findLastIndex(isWanted: (item: T) => unknown): number;
  find(isWanted: (item: T) => unknown): T | undefined;
  findLast(isWanted: (item: T) => unknown): T | undefined;
  some(holds: (item: T) => unknown): boolean;
  every(holds: (item: T) => unknown): boolean;
  reduce<Result>(step: (result: Result, item: T) => Result, initial: Result): Result;
}

/** A sequence that calls `itemAt` for each read. */
export const viewOf = <T>(length: number, itemAt: (index: number) => T): Sequence<T> =>
  new View(length, itemAt);

/** The items of several sequences, one after the other. */
export function concatenated<T>(parts: readonly Sequence<T>[]): Sequence<T> {
  const filled = parts.filter(({ length }) => length > 0);
  if (filled.length < 2) return filled[0] ?? [];
  let length = 0;
  const starts = Float64Array.from(filled, (part) => {
    length += part.length;
    return length - part.length;
  });
  return viewOf(length, (index) => {
    const part = placeIn(starts, index + 1) - 1;
    return itemOf(itemOf(filled, part), index - (starts[part] ?? 0));
  });
}

/** Sorts by a number. Items with the same number keep their order. */
export function sortedBy<T>(items: Sequence<T>, keyOf: (item: T) => number): Sequence<T> {
  const keys = numbersOf(items, keyOf);
  const compare = (one: number, other: number): number =>
    Math.sign((keys[one] ?? 0) - (keys[other] ?? 0)) || one - other;
  if (keys.every((_, index) => index === 0 || compare(index - 1, index) < 0)) return items;
  return picked(items, new Uint32Array(items.length).map((_, index) => index).sort(compare));
}

/** Like `Map.groupBy`. */
export function groupedBy<T, Key>(
  items: Sequence<T>,
  keyOf: (item: T) => Key,
): ReadonlyMap<Key, Sequence<T>> {
  const groups = new Map<Key, { readonly number: number; size: number }>();
  const numbers = new Uint32Array(items.length).map((_, index) => {
    const key = keyOf(itemOf(items, index));
    const group = groups.get(key) ?? groups.getOrInsert(key, { number: groups.size, size: 0 });
    group.size += 1;
    return group.number;
  });
  if (groups.size === 1) return new Map(groups.keys().map((key) => [key, items]));
  const members = Array.from(groups.values(), ({ size }) => ({
    indexes: new Uint32Array(size),
    filled: 0,
  }));
  numbers.forEach((number, index) => {
    const group = members[number];
    if (group !== undefined) group.indexes[group.filled++] = index;
  });
  return new Map(
    groups
      .entries()
      .map(([key, { number }]) => [key, picked(items, members[number]?.indexes ?? [])]),
  );
}

/** Returns a function that finds the items with a number, in their order. A Map of millions would be too large. */
export function indexedBy<T>(
  items: Sequence<T>,
  keyOf: (item: T) => number,
): (key: number) => Sequence<T> {
  const sorted = sortedBy(items, keyOf);
  const keys = numbersOf(sorted, keyOf);
  return (key) => {
    const from = placeIn(keys, key);
    let until = from;
    while (keys[until] === key) until += 1;
    return sorted.slice(from, until);
  };
}

/** Returns a function that says whether a number is in a list. A Set of millions would be too large. */
export function memberOf(numbers: Sequence<number>): (value: unknown) => boolean {
  const sorted = numbersOf(numbers, (one) => one).sort();
  return (value) => typeof value === 'number' && sorted[placeIn(sorted, value)] === value;
}

/** How many of the sorted numbers are less than a value. */
function placeIn(sorted: Float64Array, value: number): number {
  let [low, high] = [0, sorted.length];
  while (low < high) {
    const middle = (low + high) >>> 1;
    if ((sorted[middle] ?? 0) < value) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** One number of each item. */
export const numbersOf = <T>(items: Sequence<T>, numberOf: (item: T) => number): Float64Array =>
  new Float64Array(items.length).map((_, index) => numberOf(itemOf(items, index)));

/**
 * The index of the first item that is not before some point, or the length if there is none. The
 * items before that point must come first.
 */
export function countBefore<T>(
  items: Pick<Sequence<T>, 'length' | 'at'>,
  isBefore: (item: T) => boolean,
): number {
  let [low, high] = [0, items.length];
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (isBefore(itemOf(items, middle))) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** For an index that is known to exist. */
const itemOf = <T>(items: Pick<Sequence<T>, 'at'>, index: number): T => items.at(index) as T;

const picked = <T>(items: Sequence<T>, indexes: ArrayLike<number>): Sequence<T> =>
  viewOf(indexes.length, (index) => itemOf(items, indexes[index] ?? 0));

class View<T> implements Sequence<T> {
  readonly length: number;
  readonly #itemAt: (index: number) => T;
  readonly #offset: number;

  constructor(length: number, itemAt: (index: number) => T, offset = 0) {
    this.length = length;
    this.#itemAt = itemAt;
    this.#offset = offset;
  }

  #get(index: number): T {
    return this.#itemAt(this.#offset + index);
  }

  at(index: number): T | undefined {
    const place = index < 0 ? this.length + index : index;
    return place >= 0 && place < this.length ? this.#get(place) : undefined;
  }

  slice(from = 0, until = this.length): Sequence<T> {
    const placeOf = (index: number): number =>
      index < 0 ? Math.max(0, this.length + index) : Math.min(index, this.length);
    const length = Math.max(0, placeOf(until) - placeOf(from));
    return new View(length, this.#itemAt, this.#offset + placeOf(from));
  }

  map<Mapped>(mapped: (item: T, index: number) => Mapped): Sequence<Mapped> {
    return new View(this.length, (index) => mapped(this.#get(index), index));
  }

  filter<Kept extends T>(isKept: (item: T, index: number) => item is Kept): Sequence<Kept>;
  filter(isKept: (item: T, index: number) => unknown): Sequence<T>;
  filter(isKept: (item: T, index: number) => unknown): Sequence<T> {
    const marks = new Uint8Array(this.length).map((_, index) =>
      isKept(this.#get(index), index) ? 1 : 0,
    );
    const count = marks.reduce((total, mark) => total + mark, 0);
    if (count === this.length) return this;
    let last = -1;
    const rows = new Uint32Array(count).map(() => {
      last = marks.indexOf(1, last + 1);
      return this.#offset + last;
    });
    const itemAt = this.#itemAt;
    return new View(count, (index) => itemAt(rows[index] ?? 0));
  }

  findIndex(isWanted: (item: T) => unknown): number {
    for (let index = 0; index < this.length; index += 1)
      if (isWanted(this.#get(index))) return index;
    return -1;
  }

  findLastIndex(isWanted: (item: T) => unknown): number {
    for (let index = this.length - 1; index >= 0; index -= 1)
      if (isWanted(this.#get(index))) return index;
    return -1;
  }

  find(isWanted: (item: T) => unknown): T | undefined {
    const index = this.findIndex(isWanted);
    return index < 0 ? undefined : this.#get(index);
  }

  findLast(isWanted: (item: T) => unknown): T | undefined {
    const index = this.findLastIndex(isWanted);
    return index < 0 ? undefined : this.#get(index);
  }

  some(holds: (item: T) => unknown): boolean {
    return this.findIndex(holds) >= 0;
  }

  every(holds: (item: T) => unknown): boolean {
    return !this.some((item) => !holds(item));
  }

  reduce<Result>(step: (result: Result, item: T) => Result, initial: Result): Result {
    let result = initial;
    for (let index = 0; index < this.length; index += 1) result = step(result, this.#get(index));
    return result;
  }

  [Symbol.iterator](): Iterator<T> {
    let index = 0;
    return {
      next: () =>
        index < this.length
          ? { done: false, value: this.#get(index++) }
          : { done: true, value: undefined },
    };
  }
}
