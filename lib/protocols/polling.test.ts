import { expect, test, vi } from 'vitest';
import { containerStates, pollOver, unreachable } from './polling.ts';

const up = { ...unreachable, reachable: true };
const lost = { ...unreachable, error: 'the connection is lost' };

test.for([
  [{}, [up, lost, up]],
  [{ ifLost: 'reconnect' }, [up, up, up]],
] as const)(
  'a connection that is lost between two polls is replaced, with %j',
  async ([options, expected]) => {
    const first = { lost: false, destroy: vi.fn() };
    const connect = vi
      .fn(async () => ({ lost: false, destroy: vi.fn() }))
      .mockResolvedValueOnce(first);
    await using watcher = pollOver(connect, async () => up, options);
    const before = await watcher.observe();
    first.lost = true;
    expect([before, await watcher.observe(), await watcher.observe()]).toEqual(expected);
    expect(connect).toHaveBeenCalledTimes(2);
    expect(first.destroy).toHaveBeenCalledOnce();
  },
);

test('a poll opens at most one connection', async () => {
  const connect = vi.fn(async () => ({ lost: true, destroy: vi.fn() }));
  await using watcher = pollOver(connect, async () => up, { ifLost: 'reconnect' });
  expect(await watcher.observe()).toEqual(lost);
  expect(connect).toHaveBeenCalledOnce();
});

test('the state of a container has the name of its service as the key, without its machine', () => {
  expect(containerStates([{ id: 'db1/cron' }, { id: 'web-2' }])).toEqual({
    cron: 'any',
    'web-2': 'any',
  });
});
