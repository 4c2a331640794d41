import { once } from 'node:events';
import { createServer } from 'node:http';
import { performServerHandshake } from 'node:http2';
import type { Socket } from 'node:net';

const { BSON } = await import('mongodb');

/** Just enough of a server for its real driver to log in and to complete one operation. */
export interface Script {
  /** What precedes the TLS handshake. */
  greet?(socket: Socket): Promise<void>;
  /** With `refusal`, it refuses the login in these words. */
  serve(socket: Socket, refusal: string | undefined): void;
}

export const bytes = (...parts: readonly (string | Uint8Array)[]): Buffer =>
  Buffer.concat(
    parts.map((part) => (typeof part === 'string' ? Buffer.from(part, 'latin1') : part)),
  );
const int32 = (value: number): Buffer => Buffer.from(value.toString(16).padStart(8, '0'), 'hex');
const zeros = (count: number): Buffer => Buffer.alloc(count);

/** On loopback, each small request arrives in one piece. */
export const answering =
  (answer: (request: Buffer, refusal: string | undefined) => string | Buffer): Script['serve'] =>
  (socket, refusal) =>
    socket.on('data', (request: Buffer) => socket.write(answer(request, refusal)));

async function skip(socket: Socket, count: number): Promise<void> {
  while (socket.read(count) === null) await once(socket, 'readable');
}

export const mysqlPacket = (number: number, body: Buffer): Buffer =>
  bytes(Buffer.of(body.length, 0, 0, number), body);

const OFFERS_TLS = '\x01\x8a\x21\x02\0\0\0\0';

export const MYSQL_GREETING = mysqlPacket(0, bytes('\n8.0.0\0', zeros(13), OFFERS_TLS, zeros(23)));

export const mysql: Script = {
  greet: (socket) => {
    socket.write(MYSQL_GREETING);
    return skip(socket, 36);
  },
  serve: answering((request, refusal) =>
    mysqlPacket(
      request.readUInt8(3) + 1,
      refusal ? bytes('\xff\x15\x04#28000', refusal) : zeros(7),
    ),
  ),
};

export const pgMessage = (type: string, body: string | Buffer): Buffer =>
  bytes(type, int32(body.length + 4), body);

export const postgresql: Script = {
  greet: (socket) => skip(socket, 8).then(() => void socket.write('S')),
  serve: answering(([type], refusal) =>
    refusal
      ? pgMessage('E', `SFATAL\0C28P01\0M${refusal}\0\0`)
      : bytes(
          type === 0 ? pgMessage('R', zeros(4)) : pgMessage('C', 'SELECT 0\0'),
          pgMessage('Z', 'I'),
        ),
  ),
};

const [OP_REPLY, OP_MSG] = [1, 2013];

/** `answerTo` gets the bytes of each command after the handshake, and may replace the answer of a primary. */
export const mongodbWith = (answerTo: (command: Buffer) => object | undefined): Script => ({
  serve: answering((request, errmsg) => {
    const little = (value: number): Buffer => int32(value).reverse();
    const isHandshake = request.readInt32LE(12) !== OP_MSG;
    const primary = {
      ok: 1,
      n: 1,
      ismaster: true,
      isWritablePrimary: true,
      minWireVersion: 0,
      maxWireVersion: 21,
    };
    const body = bytes(
      isHandshake ? bytes(little(OP_REPLY), zeros(16), little(1)) : bytes(little(OP_MSG), zeros(5)),
      BSON.serialize(
        errmsg && !isHandshake
          ? { ok: 0, code: 18, errmsg }
          : (!isHandshake && answerTo(request)) || primary,
      ),
    );
    return bytes(little(body.length + 12), zeros(4), request.subarray(4, 8), body);
  }),
});

export const mongodb = mongodbWith(() => undefined);

const RABBITMQ = bytes('\x07productS', int32(8), 'RabbitMQ', '\x07versionS', int32(4), '99.0');

export const amqp: Script = {
  serve: answering((request, refusal) => {
    const frame = (channel: number, group: number, method: number, fields: Buffer): Buffer =>
      bytes(
        Buffer.of(1, 0, channel),
        int32(fields.length + 4),
        Buffer.of(0, group, 0, method),
        fields,
        '\xce',
      );
    const has = (group: number, method: number): boolean =>
      request.includes(Buffer.of(0, group, 0, method), 7);
    if (request.indexOf('AMQP') === 0)
      return frame(
        0,
        10,
        10,
        bytes('\0\x09', int32(RABBITMQ.length), RABBITMQ, int32(5), 'PLAIN', zeros(4)),
      );
    if (refusal)
      return frame(0, 10, 50, bytes('\x01\x93', Buffer.of(refusal.length), refusal, zeros(4)));
    // The answers to connection.start-ok, connection.open, channel.open, confirm.select, basic.qos and basic.get.
    if (has(10, 11)) return frame(0, 10, 30, zeros(8));
    if (has(10, 40)) return frame(0, 10, 41, zeros(1));
    if (has(20, 10)) return frame(1, 20, 11, zeros(4));
    if (has(85, 10)) return frame(1, 85, 11, zeros(0));
    if (has(60, 10)) return frame(1, 60, 11, zeros(0));
    return has(60, 70) ? frame(1, 60, 72, zeros(1)) : '';
  }),
};

export const redis: Script = {
  serve: answering((request, refusal) => {
    if (refusal) return `-${refusal}\r\n`;
    return request.includes('NODES')
      ? '+a :1 myself,master - 0 0 1 connected 0-16383\r\n'
      : ':1\r\n';
  }),
};

export const memcached: Script = {
  serve: answering(
    (request, refusal) => `${refusal ?? (request.includes('set ') ? 'STORED' : 'END')}\r\n`,
  ),
};

export const etcd: Script = {
  serve: (socket, refusal) =>
    performServerHandshake(socket)
      .on('error', () => 'the client has left')
      .on('stream', (stream, { ':path': path }) => {
        const message = path?.endsWith('Authenticate') ? refusal : 'etcdserver: invalid auth token';
        const trailers = refusal
          ? { 'grpc-status': 3, 'grpc-message': message }
          : { 'grpc-status': 0 };
        stream
          .on('error', () => 'the client has left')
          .on('wantTrailers', () => stream.sendTrailers(trailers));
        stream.resume().respond({ 'content-type': 'application/grpc' }, { waitForTrailers: true });
        stream.end(zeros(5));
      }),
};

export const overHttp = (
  answer: (path: string, refusal: string | undefined) => readonly [number, string],
): Script => ({
  serve: (socket, refusal) =>
    createServer(({ url = '' }, response) => {
      const [status, body] = answer(url, refusal);
      response
        .writeHead(status, { 'x-subject-token': 't', 'x-openstack-request-id': '1' })
        .end(body);
    }).emit('connection', socket),
});

export const http = overHttp((_, refusal) => [refusal ? 401 : 200, '']);

export const s3 = overHttp((path, refusal) =>
  refusal
    ? [403, `<Error><Code>SignatureDoesNotMatch</Code><Message>${refusal}</Message></Error>`]
    : [200, path.includes('storageinfo') ? '{"Disks":[]}' : ''],
);

export const keystone = overHttp((path, message) => {
  if (path === '/v3') return [200, '{}'];
  if (message) return [401, JSON.stringify({ error: { code: 401, message } })];
  return [201, JSON.stringify({ token: { user: { id: 'u', domain: { id: 'd' } } } })];
});
