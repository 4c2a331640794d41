import type { Sequence } from '../../core/sequence.ts';
/** The maximum number of examples that a finding keeps as evidence. Its count is always exact. */
export const EXAMPLES = 10;

/** A count of anomalies, with the first or the worst of them as examples (at most `EXAMPLES`). */
export interface Counted<T> {
  readonly count: number;
  readonly examples: readonly T[];
}

/** Counts a list and keeps its first items as examples. */
export function counted<T>(all: Sequence<T>): Counted<T> {
  return { count: all.length, examples: [...all.slice(0, EXAMPLES)] };
}

/** Counts the offered items and keeps the worst ones, which `compare` sorts first. */
export class Worst<T> {
  #count = 0;
  readonly #kept: T[] = [];
  readonly #compare: (one: T, other: T) => number;

  constructor(compare: (one: T, other: T) => number) {
    this.#compare = compare;
  }

  offer(item: T): void {
    this.#count += 1;
    const last = this.#kept[EXAMPLES - 1];
    if (last !== undefined && this.#compare(item, last) >= 0) return;
    const place = this.#kept.findIndex((kept) => this.#compare(item, kept) < 0);
    this.#kept.splice(place < 0 ? this.#kept.length : place, 0, item);
    this.#kept.length = Math.min(this.#kept.length, EXAMPLES);
  }

  counted(): Counted<T> {
    return { count: this.#count, examples: [...this.#kept] };
  }
}
