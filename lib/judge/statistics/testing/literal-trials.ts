import type { Trial } from '../sample.ts';

/**
 * Builds trials for a test. A number is known, `> 60` is censored, and any other string is the
 * reason for an unknown trial.
 */
export function literalTrials(...trials: readonly (number | string)[]): readonly Trial[] {
  return trials.map((trial): Trial => {
    if (typeof trial === 'number') return { kind: 'known', value: trial, resolution: 0 };
    if (trial.startsWith('> ')) return { kind: 'censored', atLeast: Number(trial.slice(2)) };
    return { kind: 'unknown', reason: trial };
  });
}
