import { once } from 'node:events';
import { createServer as webServer } from 'node:http';
import { type AddressInfo, createServer } from 'node:net';
import { expect, test } from 'vitest';
import { ignoresRequests } from './health-ports.ts';

const SYNCED = 'HTTP/1.1 200 OK\r\nConnection: close\r\n\r\nGalera cluster node is synced.\r\n';

test.concurrent.for([
  ['a script that answers at once', true, createServer((one) => one.resume().end(SYNCED))],
  [
    'a script that reads first',
    true,
    createServer((one) => one.once('data', () => one.end(SYNCED))),
  ],
  ['a web server with one page', false, webServer((_, response) => response.end('ok'))],
] as const)('whether %s is a health check: %s', async ([, expected, server]) => {
  await using listening = server.listen(0, '127.0.0.1');
  await once(listening, 'listening');
  const { address, port } = listening.address() as AddressInfo;
  expect(await ignoresRequests({ name: 'db1', address, port, tls: undefined })).toBe(expected);
});
