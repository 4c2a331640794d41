import { once } from 'node:events';
import { createServer as createHttpServer } from 'node:http';
import { type AddressInfo, createServer, type Server } from 'node:net';
import { afterEach, expect, test } from 'vitest';
import { monotonicClock } from '../../../../core/async/clock.ts';
import type { Machine } from '../../../../model/cluster/machine.ts';
import type { WorkloadClientOptions, WorkloadSettings } from '../../../../model/scenario/system.ts';
import { literalMachine, literalProject } from '../../../../model/testing/literal-project.ts';
import { attachedSystem } from '../index.ts';
import { httpRequests } from './requests.ts';
import { tcpConnects } from './tcp.ts';

const project = literalProject(literalMachine('web'));
const machines = [{ name: 'web', address: '127.0.0.1' } as Machine];

const servers: Server[] = [];
afterEach(async () => {
  for (const server of servers.splice(0)) {
    server.close();
    if ('closeAllConnections' in server)
      (server as { closeAllConnections(): void }).closeAllConnections();
  }
});

async function listen(server: Server): Promise<number> {
  servers.push(server);
  server.listen(0, '127.0.0.1');
  await once(server, 'listening');
  return (server.address() as AddressInfo).port;
}

const optionsWith = (settings: WorkloadSettings): WorkloadClientOptions => ({
  clock: monotonicClock,
  clientIndex: 0,
  timeoutMs: 500,
  settings,
});

const asked: { readonly url: string | undefined; readonly host: string | undefined }[] = [];

const answering = (status: number) =>
  createHttpServer(({ url, headers: { host } }, response) => {
    asked.push({ url, host });
    response.writeHead(status).end('x');
  });

async function request(status: number) {
  const port = await listen(answering(status));
  const url = `http://web:${port}/health?deep=1`;
  await using client = httpRequests(project).open(machines, optionsWith({ url }));
  return await client.invoke({ f: 'get', value: url });
}

test.each([200, 204, 301])('status %i is a success', async (status) => {
  expect(await request(status)).toEqual({
    type: 'ok',
    machine: 'web',
    value: { backend: null, status, request: 'GET /health?deep=1' },
  });
});

test.each([404, 429, 500, 502, 503])(
  'status %i is not a success, but the request may have been processed',
  async (status) => {
    expect(await request(status)).toMatchObject({
      type: 'info',
      error: { code: `HTTP_${status}` },
      value: { status },
    });
  },
);

test('a request has the virtual host’s name and the whole path', async () => {
  await request(200);
  expect(asked.at(-1)).toMatchObject({
    url: '/health?deep=1',
    host: expect.stringMatching(/^web:\d+$/),
  });
});

test('if nothing listens, the request was not sent', async () => {
  const port = await listen(createServer());
  servers.pop()?.close();
  const url = `http://web:${port}/`;
  await using client = httpRequests(project).open(machines, optionsWith({ url }));
  expect(await client.invoke({ f: 'get', value: url })).toMatchObject({
    type: 'fail',
    error: { code: 'NOT_SENT' },
  });
});

test('an accepted connection is a success, and a refused one a definite failure', async () => {
  const port = await listen(createServer((socket) => socket.on('error', () => undefined)));
  const knock = async () => {
    const value = `web:${port}`;
    await using client = tcpConnects(project).open(machines, optionsWith({ port: value }));
    return await client.invoke({ f: 'connect', value });
  };
  expect(await knock()).toEqual({ type: 'ok', machine: 'web' });
  const [server] = servers.splice(0);
  server?.close();
  if (server !== undefined) await once(server, 'close');
  expect(await knock()).toMatchObject({ type: 'fail', error: { code: 'ECONNREFUSED' } });
});

test('if a connection times out, the result is indeterminate', async () => {
  const value = `web:${await listen(createServer((socket) => socket.on('error', () => undefined)))}`;
  const alarm = (_: number, ring: () => void) => {
    queueMicrotask(ring);
    return () => undefined;
  };
  await using client = tcpConnects(project).open(machines, {
    ...optionsWith({ port: value }),
    clock: { ...monotonicClock, alarm },
  });
  expect(await client.invoke({ f: 'connect', value })).toMatchObject({
    type: 'info',
    error: { code: 'NO_ANSWER' },
  });
});

test('an unknown service has no role and no redundancy', async () => {
  const service = { name: 'web', state: async () => ({ facts: { container: 'running' } }) };
  const machine = { name: 'web', services: [service] } as unknown as Machine;
  const { watch, redundancy } = attachedSystem(project);
  await using watcher = watch(machine, [machine]);
  const seen = await watcher.observe();
  expect(seen).toEqual({
    reachable: true,
    role: 'unknown',
    members: [],
    state: { container: 'running' },
  });
  expect(redundancy(new Map([['web', seen]]))).toEqual({
    full: true,
    detail: '1 of 1 run',
    known: false,
  });
  const paused = { ...seen, reachable: false };
  expect(redundancy(new Map([['web', paused]])).full).toBe(false);
});

test('an invalid destination is rejected before any request', () => {
  const { requests, tcp } = attachedSystem(project).dataModels;
  expect(requests?.refuses?.({})).toContain('url=http://');
  expect(requests?.refuses?.({ url: 'http://web/' })).toBeUndefined();
  expect(tcp?.refuses?.({ port: 'db:1' })).toContain('shop (web), found db:1');
});
