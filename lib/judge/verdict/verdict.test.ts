import { expect, test } from 'vitest';
import { amountOf } from './measure.ts';
import { exitCodes, type VerdictKind, worst } from './verdict.ts';

const WORST_FIRST: readonly VerdictKind[] = ['fail', 'error', 'unknown', 'skipped', 'pass'];

test('several runs have the worst of their verdicts', () => {
  expect(WORST_FIRST.map((_, from) => worst(WORST_FIRST.slice(from).toReversed()))).toEqual(
    WORST_FIRST,
  );
});

test('no runs are no pass', () => {
  expect(worst([])).toBe('unknown');
});

test('only a pass exits with 0', () => {
  expect(WORST_FIRST.map((kind) => exitCodes[kind])).toEqual([1, 3, 2, 2, 0]);
});

test('a lower bound proves its amount', () => {
  expect(
    amountOf({
      status: 'censored',
      atLeast: 7,
      resolution: 0,
      subject: {},
      evidence: [],
      note: '',
    }),
  ).toBe(7);
});
