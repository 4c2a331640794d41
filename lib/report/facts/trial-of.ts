import type { Trial } from '../../judge/statistics/sample.ts';

/** A finding from a run's report or from the store of all runs. */
type Found =
  | { readonly status: 'known'; readonly value: number; readonly resolution: number }
  | { readonly status: 'censored'; readonly atLeast: number }
  | { readonly status: 'unknown'; readonly reason: string };

/** A finding as one trial of its measure. */
export function trialOf(finding: Found): Trial {
  switch (finding.status) {
    case 'known':
      return { kind: 'known', value: finding.value, resolution: finding.resolution };
    case 'censored':
      return { kind: 'censored', atLeast: finding.atLeast };
    case 'unknown':
      return { kind: 'unknown', reason: finding.reason };
  }
}
