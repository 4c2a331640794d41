import { expect, test } from 'vitest';
import type { Client, Outcome } from '../../../model/scenario/system.ts';
import { readRanges } from '../../../protocols/operations.ts';
import { boundedReads } from './bounded-reads.ts';

function store({ readsRanges = true, firstId = 0 } = {}) {
  const invoke = boundedReads(readsRanges ? { readsRanges } : {}, firstId);
  const state = { elements: Array.from({ length: firstId }, (_, at) => at), isDown: false };
  const client: Client = {
    invoke: async ({ f, value }): Promise<Outcome> => {
      if (state.isDown) return { type: 'fail', error: { code: 'DOWN', message: 'down' } };
      if (f === 'add') state.elements.push(Number(value));
      if (f === 'add') return { type: 'ok', machine: 'a' };
      const found = await readRanges(value, async ([from, until] = [0, Infinity]) =>
        state.elements.filter((one) => from <= one && one < until),
      );
      return { type: 'ok', machine: 'a', value: found };
    },
    [Symbol.asyncDispose]: async () => undefined,
  };
  return {
    state,
    add: async (from: number, until: number) => {
      for (let value = from; value < until; value += 1) await invoke(client, { f: 'add', value });
    },
    read: async () => (await invoke(client, { f: 'read', value: null })).value,
  };
}

test('a set of 20,000 elements is read whole, and stored as a list', async () => {
  const { add, read, state } = store();
  await add(0, 20_000);
  expect(await read()).toEqual(state.elements);
});

test('the reads of a larger set cover its newest elements, and each older segment in turn', async () => {
  const { add, read } = store();
  await add(0, 27_000);
  const newest = [15_000, 27_000];
  expect([await read(), await read(), await read(), await read()]).toEqual([
    {
      within: [
        [0, 5_000],
        [15_000, 30_000],
      ],
      elements: [[0, 5_000], newest],
    },
    {
      within: [
        [5_000, 10_000],
        [15_000, 30_000],
      ],
      elements: [[5_000, 10_000], newest],
    },
    { within: [[10_000, 30_000]], elements: [[10_000, 27_000]] },
    {
      within: [
        [0, 5_000],
        [15_000, 30_000],
      ],
      elements: [[0, 5_000], newest],
    },
  ]);
});

test('the first read after a long outage covers the last writes before it, and no segment loses its turn', async () => {
  const { add, read, state } = store();
  await add(0, 30_000);
  state.isDown = true;
  await add(30_000, 90_000);
  await read();
  state.isDown = false;
  await add(90_000, 90_010);
  expect(await read()).toMatchObject({
    within: [
      [0, 5_000],
      [20_000, 30_000],
      [90_000, 95_000],
    ],
  });
});

test('a load that starts again reads what it wrote before', async () => {
  expect(await store({ firstId: 26_000 }).read()).toMatchObject({
    elements: [
      [0, 5_000],
      [15_000, 26_000],
    ],
  });
});

test('a client that cannot read ranges gets none, and all that it returns is stored', async () => {
  const { add, read } = store({ readsRanges: false });
  await add(0, 40_000);
  expect(await read()).toEqual({ elements: [[0, 40_000]] });
});
