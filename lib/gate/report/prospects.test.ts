import { expect, test } from 'vitest';
import { isLonger } from '../plan/plan-sampling.ts';
import { defaultMargin } from '../verdict/margin.ts';
import { prospects } from './prospects.ts';

const plan = { scenarios: [], sampling: [], pairs: 1, seed: 1, margin: defaultMargin };
const time = (minMs: number, maxMs: number) => ({ minMs, maxMs, parts: [] });

test('blows that should cost more than the margin allows are named', () => {
  const predictions = [time(2_000, 6_500), time(5_000, 12_000), time(Infinity, Infinity)].map(
    (candidate, blow) => ({
      ...{ scenario: 'losses', blow, workload: 'set' },
      of: { baseline: time(2_000, 6_000), candidate },
    }),
  );
  expect(prospects({ predictions, caveats: [], plan })).toEqual([
    'foretold to be slower: losses (blows 2, 3)',
  ]);
});

test('so is one that should only be later at its best', () => {
  const of = { baseline: time(2_410, 20_550), candidate: time(10_410, 20_550) };
  const predictions = [{ scenario: 'losses', blow: 1, workload: 'requests', of }];
  expect(prospects({ predictions, caveats: [], plan })).toEqual([
    'foretold to be slower: losses (blow 2)',
  ]);
  expect(predictions.some(isLonger)).toBe(true);
});

test('that no run can lead to a pass is said before the first one', () => {
  const hidden = { ...plan, outOfSight: ['no run shows a', 'no run shows b'] };
  expect(prospects({ predictions: [], caveats: [], plan: hidden })).toEqual([
    'runs can fail it, but not pass it: no run shows a (and 1 more)',
  ]);
});
