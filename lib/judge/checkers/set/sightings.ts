import { type Bits, eachBit, noBits, wordOf } from './bits.ts';
import type { Elements } from './elements.ts';
import type { Read } from './types.ts';

/**
 * Merges the contents of reads in order of completion. It stores only the reads that are still in
 * flight.
 */
export class Sightings {
  /** The union of the contents of all completed reads. */
  readonly bits: Bits;
  /** For each element, the position of the first completed read that contained it, or -1. */
  readonly seenIn: Int32Array;
  readonly #pending: { readonly read: Read; readonly position: number; readonly present: Bits }[] =
    [];

  constructor({ size }: Elements) {
    this.bits = noBits(size);
    this.seenIn = new Int32Array(size).fill(-1);
  }

  add(read: Read, position: number, present: Bits): void {
    const later = this.#pending.findIndex((pending) => pending.read.settledAt > read.settledAt);
    this.#pending.splice(later < 0 ? this.#pending.length : later, 0, { read, position, present });
  }

  /** Merges the reads that completed before a time. */
  learnUntil(time: number): void {
    const open = this.#pending.findIndex(({ read }) => !(read.settledAt < time));
    const completed = this.#pending.splice(0, open < 0 ? this.#pending.length : open);
    for (const { position, present } of completed) this.#merge(present, position);
  }

  #merge(present: Bits, position: number): void {
    const { bits, seenIn } = this;
    for (let word = 0; word < present.length; word += 1) {
      const fresh = wordOf(present, word) & ~wordOf(bits, word);
      if (fresh === 0) continue;
      bits[word] = wordOf(bits, word) | fresh;
      eachBit(fresh, word, (element) => {
        seenIn[element] = position;
      });
    }
  }
}
