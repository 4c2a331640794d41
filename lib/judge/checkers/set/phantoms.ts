import { type Counted, counted } from '../examples.ts';
import { combine, firstBits, hasBit, indexesOf } from './bits.ts';
import { elementAt } from './counted-bits.ts';
import type { Scanned } from './read-order.ts';
import type { Phantom } from './types.ts';

/**
 * Finds elements in any read whose add definitely failed, was never sent, or was not yet sent.
 * Sorted by value. `strangers` maps each value that was never sent to the position of a read that
 * contained it.
 */
export function phantomsIn(
  scanned: Scanned,
  strangers: ReadonlyMap<number, number>,
): Counted<Phantom> {
  const { elements, finals, seen, referTo } = scanned;
  const everSeen = combine(seen.bits, finals.anywhere, (one, other) => one | other);
  const possible = firstBits(elements.possible, elements.size);
  const failed = combine(everSeen, possible, (held, sent) => held & ~sent);
  const early = combine(seen.early, possible, (held, sent) => held & sent);
  const phantom = (index: number, kind: Phantom['kind']) => ({
    ...elementAt(elements, index),
    kind,
    seen: referTo(firstSeen(index, scanned)),
  });
  const all: Phantom[] = [
    ...indexesOf(failed).map((index) => phantom(index, 'failed')),
    ...indexesOf(early).map((index) => phantom(index, 'before-sent')),
    ...strangers.entries().map(([value, position]) => ({
      value,
      kind: 'never-sent' as const,
      seen: referTo(position),
    })),
  ];
  return counted(all.sort((one, other) => one.value - other.value));
}

/**
 * The position of the first read that contained an element. It is a final read if no read during
 * the run did.
 */
export function firstSeen(index: number, { seen, finals }: Scanned): number {
  const during = seen.seenIn[index] ?? -1;
  if (during >= 0) return during;
  return finals.reads.find(({ present }) => hasBit(present, index))?.position ?? -1;
}
