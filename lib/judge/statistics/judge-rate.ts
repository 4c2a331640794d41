import type { Rate } from '../../core/history/format/assertion.ts';
import { nounFor } from '../../core/text/plural.ts';
import { binomialCdf } from './binomial.ts';
import { clopperPearson } from './clopper-pearson.ts';
import { percentAtLeast, percentAtMost } from './percent.ts';

export interface Tally {
  readonly held: number;
  readonly violated: number;
  readonly unknown: number;
}

export interface RateVerdict {
  readonly kind: 'pass' | 'fail' | 'unknown';
  readonly because: string;
  /** If the verdict is unknown: how many more trials without a violation are needed to pass. */
  readonly missing?: number;
}

/**
 * Judges a rate with one-sided Clopper-Pearson bounds. An unknown trial counts against both a pass
 * and a fail.
 */
export function judgeRate(rate: Rate, { held, violated, unknown }: Tally): RateVerdict {
  const { percent, confidence } = rate;
  const n = held + violated + unknown;
  const unseen = unknown === 0 ? '' : `, and inconclusive in ${unknown}`;
  const describe = (bound: string) =>
    `violated in ${violated} of ${n} ${nounFor(n, 'trial')}${unseen}: ${bound} with ${percentAtLeast(confidence)} confidence, expected at most ${percent} %`;
  const { atLeast } = clopperPearson(violated, n, confidence);
  if (atLeast > percent / 100)
    return { kind: 'fail', because: describe(`at least ${percentAtLeast(atLeast)}`) };
  const because = describe(
    `at most ${percentAtMost(clopperPearson(violated + unknown, n, confidence).atMost)}`,
  );
  const missing = trialsNeeded(rate, violated + unknown) - n;
  return missing <= 0
    ? { kind: 'pass', because }
    : {
        kind: 'unknown',
        missing,
        because: `${because}; ${missing} more without a violation are needed to pass`,
      };
}

/**
 * The fewest trials that prove the rate despite this many violations. Searches by doubling, then by
 * bisection.
 */
function trialsNeeded({ percent, confidence }: Rate, violated: number): number {
  const shows = (n: number) => binomialCdf(violated, n, percent / 100) <= 1 - confidence;
  let [few, enough] = [violated, violated + 1];
  while (!shows(enough)) [few, enough] = [enough, 2 * enough];
  while (enough - few > 1) {
    const middle = Math.floor((few + enough) / 2);
    if (shows(middle)) enough = middle;
    else few = middle;
  }
  return enough;
}
