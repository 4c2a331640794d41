import { expect, test } from 'vitest';
import type { EventOf } from '../../core/history/history.ts';
import { logsAround } from './logs-around.ts';

const output = (t: number, line = `at ${t}`): EventOf<'log'> => ({
  t,
  type: 'log',
  machine: 'toy-1',
  service: 'toyd',
  line,
});

test('only lines within a second of a given time are kept, in order', () => {
  const logs = [output(100), output(1_000), output(2_900, ' '), output(3_000), output(5_001)];
  expect(logsAround(logs, [4_000, 0])).toEqual({
    lines: [output(100), output(1_000), output(3_000)],
    leftOut: 0,
  });
});

test('if there are too many lines, the nearest are kept and the others are counted', () => {
  const logs = Array.from({ length: 101 }, (_, i) => output(i * 10));
  const { lines, leftOut } = logsAround(logs, [500]);
  expect(lines.map(({ t }) => t)).toEqual(logs.slice(30, 70).map(({ t }) => t));
  expect(leftOut).toBe(61);
});

test('lines that differ only in numbers can be reduced to the nearest one', () => {
  const logs = [
    output(10, 'aborted 51'),
    output(20, 'view 7'),
    output(30, 'aborted 52'),
    output(40, 'aborted 53'),
  ];
  expect(logsAround(logs, [32], { most: 2, alike: 'one' })).toEqual({
    lines: [output(20, 'view 7'), output(30, 'aborted 52')],
    leftOut: 2,
  });
});

test('without a time there are no lines', () => {
  expect(logsAround([output(1)], [])).toEqual({ lines: [], leftOut: 0 });
});
