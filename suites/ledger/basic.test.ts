import { expect } from 'vitest';
import { fails, firstValue, passes, test } from '../support/scenario-test.ts';
import {
  ledgerEverything,
  ledgerFlappingLink,
  ledgerFlushedPowerCut,
  ledgerKill,
  ledgerMedley,
  ledgerPowerCut,
  ledgerTwoDelays,
} from './basic.ts';

test('a SIGKILL does not lose unflushed writes', passes(ledgerKill));

test(
  'a power cut loses acknowledged writes that were not flushed',
  fails(ledgerPowerCut, ['lost-writes']),
  (report) => expect(firstValue(report, 'lost-writes')).toBeGreaterThan(0),
);

test('a power cut does not lose flushed writes', passes(ledgerFlushedPowerCut));

test(
  'every kind of fault is injected, verified, healed, and verified to be over',
  passes(ledgerEverything),
  ({ history }) => {
    const injections = history.events.of('healed');
    expect(injections).toHaveLength(ledgerEverything.schedule.length);
  },
);

test(
  'a fault can hit several machines at once, or one after another',
  passes(ledgerMedley),
  ({ history }) => {
    const injected = history.events.of('injected');
    expect(injected.map(({ index, step }) => [index, step])).toEqual([
      [0, undefined],
      [1, 0],
      [1, 1],
      [1, 2],
      [2, undefined],
    ]);
    // All machines wait for the same scheduled time. Sequential commands would be further apart.
    expect(injected[0]?.uncertaintyMs).toBeLessThan(30);
  },
);

test('each of two overlapping delays is proven', passes(ledgerTwoDelays));

test(
  'a link flaps, and the downtime of all repetitions adds up',
  passes(ledgerFlappingLink),
  (report) => {
    expect(report.history.events.of('healed').map(({ step }) => step)).toEqual([0, 1, 2, 3, 4]);
    expect(firstValue(report, 'downtime')).toBeGreaterThan(3_000);
  },
);
