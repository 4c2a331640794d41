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
  checkQueue: async () => ({ messageCount: 0 }),
});

test.each([[[1, 2, 3]], [[1]], [[]]])('messages in flight are waited for: %j', async (held) => {
  expect(await takeAllFrom(slowQueue(held) as never, { noAck: true })).toEqual(held);
});
