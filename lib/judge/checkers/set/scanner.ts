import { type Bits, noBits } from './bits.ts';
import type { Elements } from './elements.ts';

/** The most copies of a value in any one read, and the position of that read. */
export interface Multiplicity {
  readonly value: number;
  readonly times: number;
  readonly position: number;
}

/** Converts reads into sets of indexes, and records the duplicates in them. */
export class Scanner {
  readonly #elements: Elements;
  /** The number of extra copies of each element in the current read. All 0 between reads. */
  readonly #repeats: Int32Array;
  readonly #most: Int32Array;
  readonly #mostIn: Int32Array;
  /** The values that were never sent. */
  readonly #neverSent = new Map<number, Multiplicity>();

  constructor(elements: Elements) {
    this.#elements = elements;
    this.#repeats = new Int32Array(elements.size);
    this.#most = new Int32Array(elements.size);
    this.#mostIn = new Int32Array(elements.size);
  }

  /** Returns the elements of a read. `position` identifies the read in findings. */
  scan(elements: ArrayLike<number>, position: number): Bits {
    const { index, size } = this.#elements;
    const present = noBits(size);
    const neverSent = new Map<number, number>();
    const repeated: number[] = [];
    for (let at = 0; at < elements.length; at += 1) {
      const value = elements[at] ?? Number.NaN;
      const element = index.indexOf(value);
      if (element < 0) {
        neverSent.set(value, (neverSent.get(value) ?? 0) + 1);
        continue;
      }
      const word = element >>> 5;
      const before = present[word] ?? 0;
      const after = before | (1 << (element & 31));
      if (before === after) this.#repeat(element, repeated);
      else present[word] = after;
    }
    this.#settle(repeated, neverSent, position);
    return present;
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
