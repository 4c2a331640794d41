import { expect, test } from 'vitest';
import { literalReport, oneKill } from '../../testing/literal-report.ts';
import { powerRows } from './power-rows.ts';

test('a machine without power is drawn differently from one whose services were killed, and from the others', () => {
  const [planned] = literalReport({}).history.header.schedule;
  const schedule =
    planned === undefined ? [] : [{ ...planned, fault: 'power-cycle', lastsMs: 4_000 }];
  const { history: cut } = literalReport({ header: { schedule }, events: oneKill });
  const { history: killed } = literalReport({ events: oneKill });
  expect(powerRows(cut)).toEqual([
    {
      machine: 'toy-1',
      spans: [
        { from: 1_000, to: 5_000, look: 'fault', label: 'no power' },
        { from: 5_000, to: 6_000, look: 'healing', label: 'starts' },
      ],
    },
    { machine: 'toy-2', spans: [] },
    { machine: 'toy-3', spans: [] },
  ]);
  expect(powerRows(killed)[0]?.spans).toEqual([
    { from: 1_000, to: 6_000, look: 'fault', label: 'kill' },
  ]);
});

test('a fault that was never observed as healed lasts to the end of the recording', () => {
  const { history } = literalReport({
    events: [...oneKill.slice(0, 2), { t: 3_000, type: 'end', outcome: 'interrupted' }],
  });
  expect(powerRows(history)[0]?.spans).toEqual([
    { from: 1_000, to: 3_000, look: 'fault', label: 'kill' },
  ]);
});
