import { expect } from 'vitest';
import type { Variation } from './outcome.ts';

/**
 * At 0.15 orders a second, two of a kind are in flight during their 12 s. That happens twice: when a
 * fault begins, and when its node returns.
 */
const LOST_AT_MOST = 4;

const KINDS: readonly (string | undefined)[] = ['servers', 'volumes'];

/**
 * Whether a fault hits an order in flight is random. A service acknowledges a message before it
 * processes it, so such a server or volume may never complete. Its row must still exist.
 */
export const ordersWereInFlight: Variation = ({ verdict }) => {
  const lost = verdict.judgements
    .filter(({ verdict, measure }) => verdict === 'fail' && measure.name === 'lost-writes')
    .map(({ finding }) => finding)
    .filter(({ subject }) => KINDS.includes(subject.workload));
  if (lost.length === 0) return undefined;
  for (const { note } of lost) expect(note).not.toContain('not listed');
  return {
    name: `orders in flight were lost (${lost.map(({ subject, note }) => `${subject.workload}: ${note}`).join('; ')})`,
    failsBy: [],
    mayFail: ['servers', 'volumes'].map((workload) => ({
      measure: 'lost-writes',
      workload,
      atMost: LOST_AT_MOST,
    })),
  };
};
