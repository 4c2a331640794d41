import { monotonicClock } from '../../../core/async/clock.ts';
import { connectTo, type Endpoint } from '../../../protocols/endpoint.ts';

/** What a server speaks. Sentinel has the wire format of Redis, and other commands. */
export type Spoken = 'mysql' | 'amqp' | 'redis' | 'sentinel' | 'memcached' | 'http';

export interface Handshake {
  readonly spoken: Spoken;
  readonly hasTls: boolean;
}

const REDIS_GET = '*2\r\n$3\r\nGET\r\n$10\r\nblackstart\r\n';

/** An HTTP request as the workload sends it. */
export const httpRequest = (host: string, path: string, headers = ''): string =>
  `GET ${path} HTTP/1.1\r\nHost: ${host}\r\nConnection: close\r\n${headers}\r\n`;

/** A first message of each protocol. None needs a login, or changes anything. MySQL's server speaks first. */
const HELLOS = [
  '',
  REDIS_GET,
  'AMQP\0\0\x09\x01',
  'get blackstart\r\n',
  httpRequest('localhost', '/blackstart'),
];

const ANSWERS: readonly (readonly [Spoken, (answer: string) => boolean])[] = [
  // Packet 0 has the protocol version 10, or an error.
  ['mysql', (answer) => ['\0\0\x0a', '\0\0\xff'].includes(answer.slice(2, 5))],
  // A method frame with Connection.Start.
  ['amqp', (answer) => answer.startsWith('\x01\0\0') && answer.startsWith('\0\x0a\0\x0a', 7)],
  ['sentinel', (answer) => /^-ERR unknown command .GET/i.test(answer)],
  [
    'redis',
    (answer) => /^(\$-1\r|-(NOAUTH|NOPERM|DENIED|MOVED|CLUSTERDOWN|MASTERDOWN) )/.test(answer),
  ],
  ['memcached', (answer) => answer.startsWith('END\r\n')],
  ['http', (answer) => /^HTTP\/1\.[01] \d{3}/.test(answer)],
];

/** The protocol at a port; undefined if it is none of these, or the server is not ready. */
export async function handshake(endpoint: Endpoint): Promise<Handshake | undefined> {
  // TLS comes first, because a web server answers a plain request at its TLS port.
  const hasTls = await acceptsTls({ ...endpoint, tls: { rejectUnauthorized: false } });
  const asked = { ...endpoint, tls: hasTls ? { rejectUnauthorized: false } : undefined };
  const answers = await Promise.all(HELLOS.map((hello) => exchange(asked, hello)));
  const [spoken] = ANSWERS.find(([, matches]) => answers.some(matches)) ?? [];
  return spoken && { spoken, hasTls };
}

const ANSWER_WITHIN_MS = 1_500;

/** Whether a TLS handshake with the endpoint's options succeeds. */
export const acceptsTls = async (endpoint: Endpoint): Promise<boolean> =>
  (await exchange(endpoint, undefined)) !== '';

/**
 * Sends bytes on a new connection, and returns the first that come back, or else an empty text. Without
 * a message, it only connects. Never rejects.
 */
export function exchange(endpoint: Endpoint, message: string | undefined): Promise<string> {
  return new Promise((resolve) => {
    const { socket, readyEvent } = connectTo(endpoint);
    const cancel = monotonicClock.alarm(ANSWER_WITHIN_MS, () => end(''));
    const end = (answer: string): void => {
      cancel();
      socket.destroy();
      resolve(answer);
    };
    socket.once(readyEvent, () =>
      message === undefined ? end(readyEvent) : socket.write(message, 'latin1'),
    );
    socket.once('data', (bytes: Buffer) => end(bytes.toString('latin1')));
    socket.on('error', () => end('')).once('close', () => end(''));
  });
}
