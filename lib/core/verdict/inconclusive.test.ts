import { expect, test } from 'vitest';
import { faultAt, literalHistory } from '../../judge/measures/testing/literal-history.ts';
import type { Proof } from '../history/format/fault-events.ts';
import type { HistoryEvent } from '../history/history.ts';
import { inconclusiveReasonsOf } from './inconclusive.ts';

const proof: Proof = {
  statement: 'a is dead',
  observedFrom: 'b',
  observed: 'it lives',
  holds: true,
};
const steady: HistoryEvent = { t: 0, type: 'steadiness', steady: true, detail: '' };
const injected = faultAt(1_000);
const healed: HistoryEvent = { t: 2_000, type: 'healed', index: 0, proofs: [proof] };
const end: HistoryEvent = { t: 3_000, type: 'end', outcome: 'complete' };
const refused = (code: string): HistoryEvent[] => {
  const asked = { t: 500, workload: 'set', id: 0 };
  return [
    { ...asked, type: 'invoke', clientIndex: 0, due: 500, f: 'add', value: 0 },
    { ...asked, type: 'info', error: { code, message: 'toy: its execute answered nothing' } },
  ];
};
const reasons = (...events: readonly HistoryEvent[]) =>
  inconclusiveReasonsOf(literalHistory(events));

test('a complete run with a steady start and proven faults is conclusive', () => {
  expect(reasons(steady, injected, healed, end)).toEqual([]);
});

test('an error from a node leaves a run conclusive, but a mistake in the product definition does not', () => {
  const whole = (code: string) => reasons(steady, ...refused(code), injected, healed, end);
  expect(whole('ECONNRESET')).toEqual([]);
  expect(whole('USAGE')).toEqual([
    'toy: its execute answered nothing. So the outcome of one operation of set is unknown',
  ]);
});

test.each<[string, HistoryEvent[], string]>([
  ['a history without its end', [steady, injected, healed], 'truncated'],
  ['a cluster that was never steady', [injected, healed, end], 'never reached a steady state'],
  [
    'a cluster that was steady only before a later fault',
    [{ ...steady, index: 0 }, injected, healed, end],
    'never reached a steady state',
  ],
  [
    'an unsteady start',
    [{ ...steady, steady: false, detail: 'x' }, injected, healed, end],
    'not steady',
  ],
  [
    'a fault whose wait for recovery timed out',
    [steady, { ...steady, index: 0, steady: false, detail: 'x' }, end],
    'fault 1 was not injected, because the cluster had not recovered',
  ],
  ['a fault that was not injected', [steady, end], 'injection not proven: it did not happen'],
  [
    'a fault without proofs',
    [steady, { ...injected, proofs: [] }, healed, end],
    'no check was recorded',
  ],
  [
    'a proof that does not hold',
    [steady, { ...injected, proofs: [{ ...proof, holds: false }] }, healed, end],
    'observed: it lives',
  ],
  ['a heal that is not proven', [steady, injected, end], 'healing not proven'],
] as [string, HistoryEvent[], string][])('%s makes a run inconclusive', (_, events, words) => {
  const found = reasons(...events);
  expect(
    found.some((reason) => reason.includes(words)),
    found.join('; '),
  ).toBe(true);
});
