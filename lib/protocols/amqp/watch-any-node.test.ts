import { once } from 'node:events';
import { createServer as createHttpServer } from 'node:http';
import { type AddressInfo, createServer, type Server, type Socket } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import type { Machine } from '../../core/cluster/machine.ts';
import type { Members } from '../members.ts';
import type { Server as Node } from '../servers.ts';
import { amqp } from '../testing/scripted-servers.ts';
import { amqpSystem } from './system.ts';

const NAMES = ['a', 'b', 'c'];
const nodeOf = (name: string): string => `rabbit@${name}`;

async function portOf(server: Server): Promise<number> {
  const sockets: Socket[] = [];
  server.on('connection', (socket) => sockets.push(socket.on('error', () => 'it has left')));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => {
    for (const socket of sockets) socket.destroy();
    server.close();
  });
  return (server.address() as AddressInfo).port;
}

/** Three nodes, of which `b` leads the queue. */
async function cluster(withApi: string) {
  const state = { withApi: [withApi], running: NAMES };
  const answerTo = (path: string): unknown => {
    if (path.startsWith('/api/nodes'))
      return NAMES.map((one) => ({ name: nodeOf(one), running: state.running.includes(one) }));
    if (path.endsWith('/status'))
      return NAMES.map((one) => ({
        'Node Name': nodeOf(one),
        'Last Log Index': 5,
        'Commit Index': 5,
      }));
    const [members, online] = [NAMES.map(nodeOf), state.running.map(nodeOf)];
    return { state: 'running', leader: nodeOf('b'), members, online };
  };
  const amqpPort = await portOf(createServer((socket) => amqp.serve(socket, undefined)));
  const apiPorts = await Promise.all(
    NAMES.map((name) =>
      portOf(
        createHttpServer(({ url = '' }, response) =>
          state.withApi.includes(name)
            ? response.end(JSON.stringify(answerTo(url)))
            : response.destroy(),
        ),
      ),
    ),
  );
  const members = {
    name: 'mq',
    nodes: NAMES.map((machine) => ({ machine, aliases: [machine], port: 5672 })),
    entries: [],
    credential: String,
    endpointOf: ({ machine: name, port }: Node) => ({
      name,
      address: '127.0.0.1',
      port: port === 5672 ? amqpPort : apiPorts[NAMES.indexOf(name)],
    }),
  } as unknown as Members;
  const system = amqpSystem(members, { protocol: 'amqp', nodes: NAMES });
  const machines = NAMES.map((name) => ({ name }) as Machine);
  await system.inspect?.(machines);
  const watchers = machines.map((one) => [one.name, system.watch(one, machines)] as const);
  const poll = async () => {
    const seen = await Promise.all(
      watchers.map(async ([name, watcher]) => [name, await watcher.observe()] as const),
    );
    const roles = seen.map(([, { reachable, role }]) => (reachable ? role : 'down')).join(' ');
    return { roles, ...system.redundancy(new Map(seen)) };
  };
  return { state, system, polled: () => expect.poll(poll, { timeout: 10_000 }) };
}

const HEALTHY = {
  roles: 'replica primary replica',
  full: true,
  detail: '3 of 3 nodes see all, 1 leader, 3 of 3 copies in sync',
};

test.for([
  ['a', 'b, c'],
  ['c', 'a, b'],
] as const)('the API of %s alone reports all roles', async ([withApi, others]) => {
  const { system, polled } = await cluster(withApi);
  await polled().toEqual(HEALTHY);
  expect(system.hasRoles?.()).toBe(true);
  expect(system.notes?.()).toEqual([
    expect.stringContaining(`the role of ${others} is known only through ${withApi}`),
  ]);
});

test('while the only API is down, the other nodes are up, with unknown roles', async () => {
  const { state, polled } = await cluster('a');
  await polled().toEqual(HEALTHY);
  state.withApi = [];
  await polled().toMatchObject({ roles: 'down unknown unknown', full: false });
  state.withApi = ['a'];
  await polled().toEqual(HEALTHY);
});

test('a node that the API does not see has an unknown role', async () => {
  const { state, polled } = await cluster('a');
  state.running = ['a', 'b'];
  await polled().toMatchObject({ roles: 'replica primary unknown', full: false });
});

test('an API that was not up at first is found when its node is polled', async () => {
  const { state, system, polled } = await cluster('none');
  expect(system.hasRoles?.()).toBe(false);
  state.withApi = NAMES;
  await polled().toEqual(HEALTHY);
  expect(system.notes?.()).toEqual([]);
});
