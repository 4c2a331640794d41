import { expect, test } from 'vitest';
import { seconds } from '../core/duration.ts';
import type { Prediction } from '../core/prediction.ts';
import { outOfSightOf, unseenStops } from './out-of-sight.ts';
import { defaultMargin } from './verdict/margin.ts';

const found = (ms: number): Prediction => ({
  ...{ minMs: ms, maxMs: ms + 500 },
  parts: [{ part: 'detected', knob: 'patience', minMs: ms, maxMs: ms + 500 }],
});
const over = (ms: number) => ({ why: 'nobody notices before it is over', else: found(ms) });
const times = (baseline: number, candidate: number, lastsMs: number) => [
  {
    ...{ scenario: 'a-freeze', blow: 0, workload: 'set' },
    of: {
      baseline: baseline > lastsMs ? over(baseline) : found(baseline),
      candidate: candidate > lastsMs ? over(candidate) : found(candidate),
    },
  },
];

test('what both find out after it is over looks the same, and is not', () => {
  expect(outOfSightOf(times(seconds(45), seconds(90), seconds(12)), defaultMargin)).toEqual([
    'a-freeze, set, blow 1: should be found out after 90.00 s instead of after 45.00 s, and is over before either: no run can show it',
  ]);
});

test('what is hardly later, or seen in runs, is left to them', () => {
  expect(outOfSightOf(times(seconds(45), seconds(46), seconds(12)), defaultMargin)).toEqual([]);
  expect(outOfSightOf(times(seconds(5), seconds(90), seconds(12)), defaultMargin)).toEqual([]);
});

test('a line that ends a start at a site, and not in a run, is no evidence either', () => {
  const caveat = {
    where: 'redis/redis.conf line 1',
    words: "redis does not start with port '70000'",
  };
  expect(unseenStops([{ ...caveat, stops: true }, caveat])).toEqual([
    "redis does not start with port '70000' (redis/redis.conf line 1), and no run has shown it",
  ]);
});
