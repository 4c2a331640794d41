import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import { expect, test } from 'vitest';
import { connectHttp } from './connection.ts';

test('an HTTP/1.0 response ends its connection, although no header says so', async () => {
  await using server = createServer((socket) =>
    socket.on('data', () => socket.write('HTTP/1.0 200 OK\r\nContent-Length: 2\r\n\r\nok')),
  );
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const { address, port } = server.address() as AddressInfo;
  const connection = await connectHttp({ name: 'web', address, port }, 10_000);
  await connection.ask({ path: '/' }, 10_000);
  expect(connection.closed).toBe(true);
});
