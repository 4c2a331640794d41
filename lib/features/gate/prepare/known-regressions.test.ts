import { expect, test } from 'vitest';
import { NOTHING_LOST, UNKNOWN_LOSS } from '../../../core/product/durability.ts';
import { knownRegressions } from './known-regressions.ts';

const SOME = 'a second of writes when all machines lose power';
const ALL = 'all since the last dump, if there is any';

const change = (before: string, after: string) => {
  const setting = { system: 'redis', knob: 'appendfsync', value: 'x' };
  const arms = { before: { ...setting, loses: before }, after: { ...setting, loses: after } };
  return { system: 'redis', knob: 'appendfsync', ...arms };
};

test.each([
  ['some writes instead of none', NOTHING_LOST, SOME, 1],
  ['all writes instead of some', SOME, ALL, 1],
  ['the same and more', SOME, `${SOME}, and half a minute of writes`, 1],
  ['as much as before', SOME, 'half a minute of writes', 0],
  ['less than before', SOME, `${NOTHING_LOST} and on the disk`, 0],
  ['an unknown amount', NOTHING_LOST, UNKNOWN_LOSS, 0],
])('files that lose %s', (_, before, after, count) => {
  expect(knownRegressions({ caveats: [], durability: [change(before, after)] })).toHaveLength(
    count,
  );
});

test('no data loss is predicted from a file that its product cannot parse', () => {
  const caveats = [{ where: 'a line 1', words: 'no list', stops: true, unread: 'redis' } as const];
  expect(knownRegressions({ caveats, durability: [change(NOTHING_LOST, SOME)] })).toHaveLength(1);
});

test('a product that does not start is a regression, and a warning is not', () => {
  const [warned, stopped] = ['it warns', 'it does not start'];
  const where = 'redis/redis.conf line 3';
  const caveats = [{ where, words: warned }, { where, words: stopped, stops: true } as const];
  expect(knownRegressions({ caveats, durability: [] })).toEqual([`${stopped} (${where})`]);
});
