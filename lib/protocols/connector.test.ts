import { expect, test, vi } from 'vitest';
import { monotonicClock } from '../core/async/clock.ts';
import { connectorOf, type Driver } from './connector.ts';
import { LoginRefused, type Members } from './members.ts';
import { firstOf } from './servers.ts';
import type { Connection } from './session.ts';

const inRun = { name: 'a', address: 'a' };
const nodes = ['a', 'b'].map((id) => ({
  id,
  machine: id,
  host: id,
  address: id,
  aliases: [],
  port: 1,
}));
const members: Members = {
  name: 'db',
  nodes,
  monitors: [],
  entries: [],
  endpointOf: () => expect.unreachable(),
  credential: String,
  follow: () => undefined,
  mask: String,
};

function connectorWith(
  own: Partial<Driver<Connection>>,
  opened: Promise<void> = Promise.resolve(),
) {
  const closed: string[] = [];
  const connector = connectorOf<Connection>(members, {
    connect: ({ id }) => opened.then(() => ({ lost: false, destroy: () => void closed.push(id) })),
    ping: async () => undefined,
    isRefusal: () => false,
    classify: () => expect.unreachable(),
    ...own,
  });
  return { ...connector, closed };
}

test('a refused login is reported as one, and its connection is closed', async () => {
  const { logIn, closed } = connectorWith({
    ping: () => Promise.reject(new Error('denied')),
    isRefusal: () => true,
  });
  await expect(logIn(firstOf(nodes), inRun)).rejects.toThrow(LoginRefused);
  expect(closed).toEqual(['a']);
});

test('a client leaves a server that its greeting rejects', async () => {
  const { open, closed } = connectorWith({});
  await using client = open(
    [inRun],
    { clock: monotonicClock, clientIndex: 0, timeoutMs: 10_000, settings: {} },
    {
      execute: async () => null,
      greet: async (_, server) =>
        server.id === 'b' ? server : Promise.reject(new Error('a replica')),
    },
  );
  expect(await client.invoke({ f: 'read', value: null })).toEqual({
    type: 'ok',
    machine: 'b',
    value: null,
  });
  expect(closed).toEqual(['a']);
});

test('a connection that opens after its timeout is closed', async () => {
  const { promise, resolve } = Promise.withResolvers<void>();
  const { watch, closed } = connectorWith({}, promise);
  await using watcher = watch(() => expect.unreachable())(inRun);
  expect(await watcher.observe()).toMatchObject({ reachable: false });
  resolve();
  await vi.waitFor(() => expect(closed).toEqual(['a']));
});

test('work on a connection may take longer after a long load', async ({ onTestFinished }) => {
  const how = { clock: monotonicClock, clientIndex: 0, timeoutMs: 10_000, settings: {} };
  await using client = connectorWith({}).open([inRun], how, { execute: async () => null });
  for (let value = 0; value < 50_000; value += 1) await client.invoke({ f: 'add', value });
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const reading = connectorWith({}).use(firstOf(nodes), inRun, () => new Promise(() => {}));
  const refused = expect(reading).rejects.toThrow('a: no response within 61 s');
  await vi.advanceTimersByTimeAsync(61_000);
  await refused;
});
