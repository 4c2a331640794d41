import { expect, test } from 'vitest';
import { deadlineFrom, timeoutOf } from './deadline.ts';

test('the deadline counts from when npm test started', () => {
  const env = { BLACKSTART_TEST_MINUTES: '60', BLACKSTART_TEST_STARTED_AT: '1000' };
  expect(deadlineFrom(env)).toEqual({ minutes: 60, endsAt: 3_601_000 });
});

test('without the variable there is no deadline', () => {
  expect(deadlineFrom({})).toBeUndefined();
  expect(deadlineFrom({ BLACKSTART_TEST_MINUTES: '' })).toBeUndefined();
});

test.for(['an hour', '0', '-5'])('%s is rejected as a deadline', (wanted) => {
  expect(() => deadlineFrom({ BLACKSTART_TEST_MINUTES: wanted })).toThrow(
    `BLACKSTART_TEST_MINUTES is ${wanted}; expected a number of minutes above 0`,
  );
});

test('any remaining time converts to a timeout that Node accepts', () => {
  const left = Array.from({ length: 1_000 }, (_, ms) => (680_000 + ms) / 60_000 + 5);
  expect(left.map(timeoutOf).filter((ms) => !Number.isInteger(ms))).toEqual([]);
  expect([0, -2, 1.5].map(timeoutOf)).toEqual([1, 1, 90_000]);
});
