import { type Random, shuffled } from '../../core/async/random.ts';
import { sum } from '../../core/lists.ts';

const SHUFFLES = 1_999;

/**
 * A permutation test for serial dependence. Returns the probability that neighbouring values are
 * this similar if their order is random. The statistic is the sum of the rank differences between
 * neighbours, compared with shuffles. Unlike a correlation, it also detects a sawtooth, wherever
 * its jump is.
 */
export function serialDependenceP(row: readonly number[], random: Random): number {
  const ranks = row.map((value) =>
    sum(row, (other) => Number(other < value) + Number(other <= value)),
  );
  const found = steps(ranks);
  const others = Array.from({ length: SHUFFLES }, () => steps(shuffled(ranks, random)));
  return (1 + others.filter((one) => one <= found).length) / (1 + SHUFFLES);
}

const steps = (ranks: readonly number[]): number =>
  ranks.reduce((sum, rank, index) => sum + Math.abs(rank - (ranks[index - 1] ?? rank)), 0);
