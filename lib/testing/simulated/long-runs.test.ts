import { expect, test } from 'vitest';
import { seconds } from '../../core/text/duration.ts';
import type { History } from '../../history/events.ts';
import { storedLine } from '../../history/history.ts';
import { nothingLost } from '../../judge/measures/assertions.ts';
import type { Operation } from '../../model/scenario/system.ts';
import { set } from '../../workloads/set.ts';
import { type MemoryRunOptions, runInMemory } from './run-in-memory.ts';

const soak = (watchMs: number, more: MemoryRunOptions = {}) =>
  runInMemory({
    workloads: [set({ on: 'toy', ratePerSecond: 1_000, clients: 12 })],
    expect: [nothingLost, { measure: 'flicker', atMost: 0 }, { measure: 'stale-reads', atMost: 0 }],
    timing: { watchMs, observeEveryMs: 500 },
    ...more,
  });

const bytesIn = ({ events }: History, from: number): number =>
  Iterator.from(events)
    .filter(({ t }) => t >= from && t < from + seconds(5))
    .reduce((bytes, event) => bytes + storedLine(event).length, 0);

test('each second of a long run adds the same amount to its history', async () => {
  const { history, verdict } = await soak(seconds(40));
  expect(verdict.kind, verdict.because).toBe('pass');
  expect(bytesIn(history, seconds(45)) / bytesIn(history, seconds(25))).toBeCloseTo(1, 1);
  expect(bytesIn(history, seconds(45))).toBeLessThan(5_000 * 300);
}, 120_000);

test('an old element that is missing for a few seconds of a long run is found', async () => {
  let added = 0;
  const hides = ({ f, value }: Operation): boolean => {
    if (f === 'add') added = Number(value);
    return f === 'read' && added > 30_000 && added < 33_000;
  };
  const { verdict } = await soak(seconds(25), {
    system: (toy) => {
      const model = toy.dataModels['set'] ?? expect.unreachable();
      const open: typeof model.open = (...all) => {
        const client = model.open(...all);
        return {
          ...client,
          invoke: async (operation) => {
            const [isHidden, outcome] = [hides(operation), await client.invoke(operation)];
            if (!isHidden || !Array.isArray(outcome.value)) return outcome;
            return { ...outcome, value: outcome.value.filter((one) => one !== 7) };
          },
        };
      };
      return { ...toy, dataModels: { set: { ...model, open } } };
    },
  });
  const failed = verdict.judgements.filter((one) => one.verdict === 'fail');
  expect(failed.map(({ measure }) => measure.name)).toEqual(['flicker', 'stale-reads']);
  expect(failed[0]?.finding.note).toMatch(/^7 missing/);
}, 120_000);
