import { expect } from 'vitest';
import { at, chaos, kill, ledger, machine, nothingLost, seconds, set } from '../../lib/index.ts';
import { passes, test } from '../support/scenario-test.ts';

const manyWrites = chaos('ledger-many-writes', {
  title: 'A process is killed when its set is too large to be read whole',
  topology: ledger({ flush: 'never' }),
  workloads: [set({ on: 'ledger', ratePerSecond: 1_000, clients: 12 })],
  schedule: [at(seconds(25), kill({ downFor: seconds(1) }), machine(1))],
  expect: [nothingLost, { measure: 'stale-reads', atMost: 0 }, { measure: 'flicker', atMost: 0 }],
  timing: { steadyMs: seconds(1), stabilityMs: seconds(1) },
});

test(
  'the reads of a large set cover parts of it, and find them complete',
  passes(manyWrites),
  ({ history }) => {
    const last = history.events
      .operations('set')
      .findLast(({ f, outcome }) => f === 'read' && outcome === 'ok');
    expect(last?.answer).toHaveProperty('within');
  },
);
