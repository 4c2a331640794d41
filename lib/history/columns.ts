// Columns for the millions of operations and polls of a long run. As objects, they would not fit in memory.

import { isRecord } from '../core/text/json.ts';

const CHUNK_BITS = 12;

/** The length of the typed arrays of a chunk. */
export const CHUNK_ROWS = 2 ** CHUNK_BITS;

/** A table that grows without copying. A chunk has a typed array for each column, outside the heap. */
export class Chunks<Chunk> {
  readonly #chunks: Chunk[] = [];
  readonly #make: () => Chunk;

  constructor(make: () => Chunk) {
    this.#make = make;
  }

  /** The chunk that has a row, at the index `row % CHUNK_ROWS`. */
  of(row: number): Chunk {
    const known = this.#chunks[row >>> CHUNK_BITS];
    if (known !== undefined) return known;
    const chunk = this.#make();
    this.#chunks[row >>> CHUNK_BITS] = chunk;
    return chunk;
  }
}

/** How many recent values are kept to recognise a repeated one. */
const REMEMBERED = 4_096;

/** Numbers JSON values, for a column. Equal values share one object, so no reader may change it. */
export class ValueTable<Value> {
  readonly #values: (Value | undefined)[] = [undefined];
  /** Recent lists and objects by their JSON text, and other values by themselves. */
  readonly #texts = new Map<unknown, number>();
  readonly #plain = new Map<unknown, number>();
  readonly #parts = new SharedParts();

  at(number: number | undefined): Value | undefined {
    return this.#values[number ?? 0];
  }

  /** 0 for undefined. */
  numberOf(value: Value | undefined): number {
    if (value === undefined) return 0;
    const isPlain = typeof value !== 'object' || value === null;
    const recent = isPlain ? this.#plain : this.#texts;
    const key = isPlain ? value : JSON.stringify(value);
    const known = recent.get(key);
    if (known !== undefined) return known;
    if (recent.size === REMEMBERED) recent.clear();
    return recent.getOrInsert(key, this.#values.push(this.#parts.within(value)) - 1);
  }
}

/** Lets values that differ, as in a counter, still share their strings. */
export class SharedParts {
  readonly #strings = new Map<string, string>();

  /** An equal value. */
  within<Value>(value: Value): Value;
  within(value: unknown): unknown {
    if (typeof value === 'string') {
      if (this.#strings.size === REMEMBERED) this.#strings.clear();
      return this.#strings.getOrInsert(value, value);
    }
    if (Array.isArray(value)) return value.map((item) => this.within(item));
    if (!isRecord(value)) return value;
    const copy = { ...value };
    for (const key of Object.keys(copy)) copy[key] = this.within(copy[key]);
    return copy;
  }
}
