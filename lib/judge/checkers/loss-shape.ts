/**
 * The position of the lost writes in acknowledgement order, as the measure `lost-writes` reports
 * it. A lost `suffix` means that the newest writes were never made durable or never replicated.
 * Gaps (`scattered`) point to a different cause.
 */
export type LossShape = 'none' | 'prefix' | 'middle' | 'suffix' | 'scattered' | 'all';

/** The lost writes, as positions in acknowledgement order, from 0. */
export interface LostPositions {
  readonly count: number;
  /** Position of the oldest lost write. Meaningless if `count` is 0. */
  readonly first: number;
  /** Position of the newest lost write. Meaningless if `count` is 0. */
  readonly last: number;
}

/** The shape of a loss among `acknowledged` writes. */
export function lossShape({ count, first, last }: LostPositions, acknowledged: number): LossShape {
  if (count === 0) return 'none';
  if (count === acknowledged) return 'all';
  if (last - first + 1 !== count) return 'scattered';
  if (first === 0) return 'prefix';
  return last === acknowledged - 1 ? 'suffix' : 'middle';
}
