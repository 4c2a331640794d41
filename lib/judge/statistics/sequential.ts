import { logChoose } from './fisher.ts';

/** Two values that are compared. The test asks whether `high` tends to be the larger one. */
export interface Pair {
  readonly low: number;
  readonly high: number;
}

/**
 * `stake`: the share of its capital that a strategy bets on each pair. `share`: its share of the
 * initial capital.
 */
const STRATEGIES = [
  { stake: 0.9, share: 0.7 },
  { stake: 0.5, share: 0.3 },
] as const;

/** A difference of less than this share of the larger value wins or loses only a part of the stake. */
const CLEAR = 0.1;

/**
 * A sequential test by betting. It starts with a capital of 1 and bets on each pair that `high` is
 * the larger value. If the two values of a pair are exchangeable, or `high` tends to be smaller,
 * the game is at best fair. The probability that the capital ever reaches 1 / α is then at most α
 * (Ville's inequality). This holds for any distributions, however often the result is checked.
 *
 * @returns the capital after each pair
 */
export function capitalAfter(pairs: readonly Pair[]): readonly number[] {
  const capitals: number[] = STRATEGIES.map(({ share }) => share);
  return pairs.map((pair) => {
    const won = winningsOf(pair);
    for (const [index, { stake }] of STRATEGIES.entries()) {
      capitals[index] = (capitals[index] ?? 0) * (1 + stake * won);
    }
    return capitals.reduce((sum, capital) => sum + capital);
  });
}

/** From -1 to 1. Swapping the values changes only the sign, which makes the game fair. */
function winningsOf({ low, high }: Pair): number {
  if (low === high) return 0;
  const clear = CLEAR * Math.max(Math.abs(low), Math.abs(high));
  if (!Number.isFinite(clear)) return high > low ? 1 : -1;
  return Math.max(-1, Math.min(1, (high - low) / clear));
}

/**
 * The probability that `count` values, except for `outliers`, all exceed `others` values from the
 * same distribution.
 */
export const separationProbability = (count: number, others: number, outliers = 0): number =>
  Math.exp(logChoose(others + outliers, outliers) - logChoose(count + others, count));
