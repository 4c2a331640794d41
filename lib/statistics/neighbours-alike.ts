import { type Random, shuffled } from '../core/random.ts';

const SHUFFLES = 1_999;

/**
 * How likely neighbours in a row are so alike, if their order means nothing. The statistic is the sum of the steps
 * from rank to rank, held against shuffles; unlike a correlation it also finds a sawtooth, wherever its edge is.
 */
export function neighboursAlike(row: readonly number[], random: Random): number {
  const ranks = row.map((value) =>
    row.reduce((sum, other) => sum + Number(other < value) + Number(other <= value), 0),
  );
  const found = steps(ranks);
  const others = Array.from({ length: SHUFFLES }, () => steps(shuffled(ranks, random)));
  return (1 + others.filter((one) => one <= found).length) / (1 + SHUFFLES);
}

const steps = (ranks: readonly number[]): number =>
  ranks.reduce((sum, rank, index) => sum + Math.abs(rank - (ranks[index - 1] ?? rank)), 0);
