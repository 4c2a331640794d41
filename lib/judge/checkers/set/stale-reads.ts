import { Worst } from '../examples.ts';
import { type Bits, below, lowest, popcount, wordOf } from './bits.ts';
import { acknowledgedBefore, type Elements } from './elements.ts';
import type { Read, SetResult, StaleRead } from './types.ts';

/** A read, as seen by the pass over all reads in order of invocation. */
export interface ScannedRead {
  readonly read: Read;
  /** From 0, in order of invocation. */
  readonly position: number;
  readonly present: Bits;
  /** The elements in any read that completed before this one began. */
  readonly seen: Bits;
}

/** Finds reads that lack elements acknowledged before they began. */
export class StaleReads {
  readonly #elements: Elements;
  readonly #lost: Bits;
  readonly #worst = new Worst<StaleRead>(byStaleness);

  constructor(elements: Elements, lost: Bits) {
    this.#elements = elements;
    this.#lost = lost;
  }

  inspect({ read: { id, invokedAt }, present }: ScannedRead): void {
    const end = acknowledgedBefore(this.#elements, invokedAt);
    let missing = 0;
    let oldest: number | undefined;
    for (let word = 0; word * 32 < end; word += 1) {
      const absent = below(end, word) & ~wordOf(present, word);
      if (absent === 0) continue;
      missing += popcount(absent);
      // An element that is also missing at the end is data loss, not lag.
      const late = absent & ~wordOf(this.#lost, word);
      if (late !== 0) oldest ??= word * 32 + lowest(late);
    }
    if (missing === 0) return;
    const stalenessMs =
      oldest === undefined ? 0 : invokedAt - (this.#elements.acknowledgedAt[oldest] ?? 0);
    this.#worst.offer({ read: id, missing, stalenessMs });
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
