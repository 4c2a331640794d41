import { nounFor } from '../../core/text/plural.ts';
import type { RateInterval } from './clopper-pearson.ts';
import { percentAtLeast, percentAtMost } from './percent.ts';

/**
 * Formats a failure rate: `0 of 10 trials: at most 25.9 % with 95 % confidence`.
 *
 * The interval is one-sided if all trials or no trials failed, and two-sided otherwise. It is
 * rounded outwards.
 */
export function formatRateInterval(bound: RateInterval): string {
  const { failures, n, confidence } = bound;
  if (n === 0) return '0 of 0 trials: the rate is unknown';
  const trials = nounFor(n, 'trial');
  return `${failures} of ${n} ${trials}: ${rate(bound)} with ${percentAtLeast(confidence)} confidence`;
}

function rate({ failures, n, lower, upper, atLeast, atMost }: RateInterval): string {
  if (failures === 0) return `at most ${percentAtMost(atMost)}`;
  if (failures === n) return `at least ${percentAtLeast(atLeast)}`;
  return `${percentAtLeast(lower)} to ${percentAtMost(upper)}`;
}
