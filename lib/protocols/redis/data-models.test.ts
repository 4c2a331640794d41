import { expect, test } from 'vitest';
import type { Connection } from './connection.ts';
import { setAt } from './data-models.ts';

/** A server with one list. */
const serverWith = (list: number[]): Connection => ({
  lost: false,
  destroy: () => undefined,
  call: async (command, _key, first, last) =>
    command === 'RPUSH'
      ? list.push(Number(first))
      : list.slice(Number(first), last === -1 ? undefined : Number(last) + 1).map(String),
});

test('a range has the elements that were written out of order, or were only seen', async () => {
  const list: number[] = [];
  const [server, execute] = [serverWith(list), setAt('key')];
  for (const value of [4_998, 5_000, 4_999, 5_001]) await execute(server, { f: 'add', value });
  // The answer to this write was lost.
  list.push(7);
  await execute(server, { f: 'read', value: null });
  expect(await execute(server, { f: 'read', value: [[0, 5_000]] })).toEqual([4_998, 4_999, 7]);
});

test('after a failover that lost writes, a range has what the new primary has', async () => {
  const execute = setAt('key');
  const [old, promoted] = [serverWith([]), serverWith([1])];
  for (const value of [1, 5_000, 5_001, 5_002]) await execute(old, { f: 'add', value });
  for (const value of [10_000, 5_003]) await execute(promoted, { f: 'add', value });
  expect(await execute(promoted, { f: 'read', value: [[5_000, 10_000]] })).toEqual([5_003]);
  expect(await execute(promoted, { f: 'read', value: [[10_000, 15_000]] })).toEqual([10_000]);
});

test.for([
  ['removes', (list: number[]) => list.splice(0, 3)],
  ['trims', (list: number[]) => list.splice(0, 9_000)],
  ['inserts', (list: number[]) => list.unshift(...Array<number>(700).fill(1))],
] as const)('a range is complete after a command that %s earlier elements', async ([, change]) => {
  const list: number[] = [];
  const [server, execute] = [serverWith(list), setAt('key')];
  for (let value = 0; value < 16_000; value += 1) await execute(server, { f: 'add', value });
  change(list);
  expect(await execute(server, { f: 'read', value: [[10_000, 15_000]] })).toEqual(
    Array.from({ length: 5_000 }, (_, at) => 10_000 + at),
  );
});

test('a range has each element once while another client removes earlier ones', async () => {
  const list: number[] = [];
  const [server, execute] = [serverWith(list), setAt('key')];
  for (let value = 0; value < 16_000; value += 1) await execute(server, { f: 'add', value });
  const changing: Connection = {
    ...server,
    call: (...words) => {
      list.shift();
      return server.call(...words);
    },
  };
  expect(await execute(changing, { f: 'read', value: [[10_000, 15_000]] })).toEqual(
    Array.from({ length: 5_000 }, (_, at) => 10_000 + at),
  );
});
