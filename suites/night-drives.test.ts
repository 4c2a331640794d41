import { expect } from 'vitest';
import { ledgerHundredCuts, ledgerHundredCutsBattery } from './night-drives.ts';
import { passes, test } from './support/claims.ts';

test('flushed writes survive a hundred power cuts', passes(ledgerHundredCuts), ({ history }) => {
  const proofs = history.events.of('injected').flatMap((injection) => injection.proofs);
  const fates = proofs.filter(({ vantage }) => vantage === 'drive').map(({ claim }) => claim);
  expect([fates.length, new Set(fates).size]).toEqual([100, 3]);
});

test('with a battery, all writes that reached the drive survive', passes(ledgerHundredCutsBattery));
