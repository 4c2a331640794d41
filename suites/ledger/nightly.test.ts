import { expect } from 'vitest';
import { passes, test } from '../support/scenario-test.ts';
import { ledgerHundredCuts, ledgerHundredCutsBattery } from './nightly.ts';

test('flushed writes survive a hundred power cuts', passes(ledgerHundredCuts), ({ history }) => {
  const proofs = history.events.of('injected').flatMap((injection) => injection.proofs);
  const fates = proofs
    .filter(({ observedFrom }) => observedFrom === 'drive')
    .map(({ statement }) => statement);
  expect([fates.length, new Set(fates).size]).toEqual([100, 2]);
});

test('with a battery, all writes that reached the drive survive', passes(ledgerHundredCutsBattery));
