import { expect } from 'vitest';
import { ledgerHundredCuts, ledgerHundredCutsBattery } from './night-drives.ts';
import { passes, test } from './support/claims.ts';

test('what was flushed survives a hundred power cuts', passes(ledgerHundredCuts), ({ history }) => {
  const proofs = history.events.of('injected').flatMap((blow) => blow.proofs);
  const fates = proofs.filter(({ vantage }) => vantage === 'drive').map(({ claim }) => claim);
  expect([fates.length, new Set(fates).size]).toEqual([100, 3]);
});

test('with a battery, so does all that reached the drive', passes(ledgerHundredCutsBattery));
