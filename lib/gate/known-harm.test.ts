import { expect, test } from 'vitest';
import { NOTHING_LOST, UNKNOWN_LOSS } from '../core/durability.ts';
import { knownHarm } from './known-harm.ts';

const SOME = 'a second of writes when all machines lose power';
const ALL = 'all since the last dump, if there is any';

const change = (before: string, after: string) => {
  const setting = { system: 'redis', knob: 'appendfsync', value: 'x' };
  const arms = { before: { ...setting, loses: before }, after: { ...setting, loses: after } };
  return { system: 'redis', knob: 'appendfsync', ...arms };
};

test.each([
  ['some where nothing was', NOTHING_LOST, SOME, 1],
  ['all where some were', SOME, ALL, 1],
  ['the same and more', SOME, `${SOME}, and half a minute of writes`, 1],
  ['as much as before', SOME, 'half a minute of writes', 0],
  ['less than before', SOME, `${NOTHING_LOST} and on the disk`, 0],
  ['what nobody can tell', NOTHING_LOST, UNKNOWN_LOSS, 0],
])('files that lose %s', (_, before, after, count) => {
  expect(knownHarm({ caveats: [], durability: [change(before, after)] })).toHaveLength(count);
});

test('nothing is lost by a file that its product can’t read, as it says nothing', () => {
  const caveats = [{ where: 'a line 1', words: 'no list', stops: true, unread: 'redis' } as const];
  expect(knownHarm({ caveats, durability: [change(NOTHING_LOST, SOME)] })).toHaveLength(1);
});

test('a product that does not start is harm, and one that warns is none', () => {
  const [warned, stopped] = ['it warns', 'it does not start'];
  const where = 'redis/redis.conf line 3';
  const caveats = [{ where, words: warned }, { where, words: stopped, stops: true } as const];
  expect(knownHarm({ caveats, durability: [] })).toEqual([`${stopped} (${where})`]);
});
