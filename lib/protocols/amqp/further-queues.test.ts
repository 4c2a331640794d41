import { setImmediate } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { countingQueues, withFurtherQueues } from './further-queues.ts';

const ALL = ['a', 'b', 'c'];

/** Without `status`, its API lacks the positions, as before RabbitMQ 3.13. */
function cluster(
  status: () => unknown = () => Promise.reject(Object.assign(new Error(), { code: 'HTTP_400' })),
) {
  const state = { online: ALL, output: '"positions:0"', commands: 0, count: 1, now: 0 };
  const watcher = countingQueues(
    {
      observe: async () => ({ reachable: true, role: 'primary', members: state.online, state: {} }),
      [Symbol.asyncDispose]: async () => undefined,
    },
    {
      queuePath: '%2f/messages',
      machineOf: String,
      get: async (path) =>
        path === 'queues/quorum/%2f/old-1/status'
          ? status()
          : [{ name: 'old-1', members: ALL, online: state.online }],
      exec: async () => Object.assign(state, { commands: state.commands + 1 }),
    },
    { prefix: 'old-', copies: 3, count: () => state.count },
    { now: () => state.now },
  );
  const redundancy = withFurtherQueues(() => ({ full: true, detail: '' }), 1);
  /** Whether redundancy is full in each of three polls. */
  const polls = async (change: Partial<typeof state>) => {
    Object.assign(state, change);
    const found: boolean[] = [];
    while (found.length < 3) {
      found.push(redundancy(new Map([['a', await watcher.observe()]])).full);
      await setImmediate();
      state.now += 1_000;
    }
    return found;
  };
  return { state, polls, watcher };
}

test('a member that is online again counts only once its log has caught up', async () => {
  const { state, polls } = cluster();
  expect(await polls({})).toEqual([false, true, true]);
  expect(state.commands).toBe(1);
  expect(await polls({ online: ['a', 'b'] })).toEqual([false, false, false]);
  expect(await polls({ online: ALL, output: '"positions:1"' })).toEqual([false, false, false]);
  expect(await polls({ output: '"positions:0"' })).toEqual([false, true, true]);
});

test('without the command, the positions are reported as unknown', async () => {
  const { polls, watcher } = cluster();
  await polls({ output: 'not found' });
  expect((await watcher.observe()).state).toEqual({ queuesInSync: 1, lacksPositions: true });
});

test('a queue that a step declares does not interrupt the redundancy', async () => {
  const { polls } = cluster();
  expect(await polls({ count: 0 })).toEqual([true, true, true]);
  expect(await polls({ count: 1 })).toEqual([true, true, true]);
});

/** A row of rabbit_quorum_queue:status/1 in RabbitMQ 4.3. */
const member = (node: string, index: number | '') => ({
  'Node Name': node,
  'Raft State': index === '' ? 'noproc' : 'follower',
  Membership: index === '' ? '' : 'voter',
  'Last Log Index': index,
  'Last Written': index,
  'Last Applied': index,
  'Commit Index': index,
  'Snapshot Index': index === '' ? '' : -1,
  Term: index === '' ? '' : 1,
  'Machine Version': 8,
});

test.for([
  ['is behind', member('c', 7)],
  ['has no process', member('c', '')],
  ['does not respond in 3.13', { 'Node Name': 'c', 'LastLog Index': '', 'Commit Index': '' }],
] as const)('the API shows a member that %s, and no command runs', async ([, behind]) => {
  let third: object = behind;
  const { state, polls, watcher } = cluster(() => [member('a', 90), member('b', 90), third]);
  expect(await polls({ output: '"positions:1"' })).toEqual([false, false, false]);
  expect((await watcher.observe()).state).toEqual({ queuesInSync: 0 });
  third = member('c', 90);
  expect((await polls({})).at(-1)).toBe(true);
  expect(state.commands).toBe(0);
});

test('an exception of our expression is an unreadable answer, and no lag', async () => {
  const { polls, watcher } = cluster();
  await polls({ output: '{ok, "positions:exception error:badarg"}' });
  expect(await watcher.observe()).toMatchObject({
    state: { queuesInSync: null },
    unreadable: { answer: 'exception error:badarg' },
  });
});
