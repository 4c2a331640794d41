import { expect, test } from 'vitest';
import { takeAllFrom } from './read-all.ts';

const message = (number: number) => ({ content: Buffer.from(`${number}`) });

/**
 * Behaves like a restarted quorum queue, which reports no ready messages long before it has read
 * them all from disk.
 */
const slowQueue = ([first, ...rest]: readonly number[]) => ({
  get: async () =>
    first !== undefined && { ...message(first), fields: { messageCount: rest.length } },
  consume: async (_: string, take: (one: object) => void) => {
    setTimeout(() => rest.map(message).map(take), 300);
  },
  prefetch: async () => undefined,
  checkQueue: async () => ({ messageCount: 0 }),
});

test.each([[[1, 2, 3]], [[1]], [[]]])('messages in flight are waited for: %j', async (held) => {
  expect(await takeAllFrom(slowQueue(held) as never, { noAck: true })).toEqual(held);
});

test('a backlog is browsed although a quorum queue gives one consumer at most 2,000 messages', async () => {
  const ready = Array.from({ length: 4_500 }, (_, index) => index);
  let credit = 2_000;
  const quorumQueue = {
    get: async () => ({ ...message(ready.shift() ?? -1), fields: { messageCount: ready.length } }),
    prefetch: async (count: number) => {
      credit = count;
    },
    consume: async (_: string, take: (one: object) => void) => {
      setImmediate(() => ready.splice(0, credit).map(message).map(take));
    },
    checkQueue: async () => ({ messageCount: ready.length }),
  };
  expect(await takeAllFrom(quorumQueue as never, { noAck: false })).toHaveLength(4_500);
});
