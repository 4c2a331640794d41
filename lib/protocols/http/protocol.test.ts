import { once } from 'node:events';
import { createServer, type RequestListener } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, test } from 'vitest';
import { monotonicClock } from '../../core/async/clock.ts';
import type { Machine } from '../../core/cluster/machine.ts';
import type { Members } from '../members.ts';
import { http } from './protocol.ts';

async function request(respond: RequestListener) {
  await using server = createServer(respond).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { address, port } = server.address() as AddressInfo;
  const members: Members = {
    name: 'site',
    nodes: [{ machine: 'web', id: 'web', host: 'web', address, aliases: [], port: 8080 }],
    monitors: [],
    entries: [],
    endpointOf: () => ({ name: 'web', address, port }),
    credential: String,
    follow: () => undefined,
    mask: String,
  };
  const system = http.system(members, { protocol: 'http', nodes: [], user: 'a', password: 'b' });
  const options = { clock: monotonicClock, clientIndex: 0, timeoutMs: 5_000, settings: {} };
  await using client = system.dataModels['requests']?.open([{ address } as Machine], options);
  return await client?.invoke({ f: 'get', value: '/page' });
}

test.for([
  [200, 'ok'],
  [399, 'ok'],
  [400, 'info'],
  [503, 'info'],
] as const)('in a deployment, status %i is %s', async ([status, type]) => {
  expect(await request((_, response) => response.writeHead(status).end())).toMatchObject({
    type,
    machine: 'web',
    value: { status },
  });
});

test('a request has the path of its operation, the name of the server and the login', async () => {
  const asked: unknown[] = [];
  await request(({ url, headers }, response) => {
    asked.push(url, headers.host, headers.authorization);
    response.end();
  });
  expect(asked).toEqual(['/page', 'web:8080', 'Basic YTpi']);
});

test('if the connection breaks, the request may have been served', async () => {
  expect(await request(({ socket }) => socket.destroy())).toEqual({
    type: 'info',
    error: { code: 'ECONNRESET', message: 'socket hang up' },
    value: { backend: null, status: null },
  });
});
