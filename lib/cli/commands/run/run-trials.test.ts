import { expect, test } from 'vitest';
import { staysInTurn } from './run-trials.ts';

test('runs stay in turn with --trials, --keep, --continue or a fixed subnet', () => {
  expect(staysInTurn({ trials: 1 }, {})).toBe(false);
  expect(staysInTurn({ trials: 2 }, {})).toBe(true);
  expect(staysInTurn({ trials: 1, keep: true }, {})).toBe(true);
  expect(staysInTurn({ trials: 1, continue: true }, {})).toBe(true);
  expect(staysInTurn({ trials: 1 }, { BLACKSTART_SUBNET: '198.18.70.0/24' })).toBe(true);
});
