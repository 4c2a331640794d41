import type { Socket } from 'node:net';
import { connectTo, type Endpoint } from '../endpoint.ts';
import { Agent } from './node-http.ts';
import { type HttpRequest, type HttpResponse, requestHttp } from './request.ts';

/** One connection for sequential requests. */
export interface HttpConnection {
  /** Rejects with the error from Node.js. */
  ask(request: HttpRequest, withinMs: number): Promise<HttpResponse>;
  /** Whether the connection has failed, or the server has closed it or announced that it will. */
  readonly closed: boolean;
  /** Why it has failed. With TLS 1.3, a server refuses a client's certificate only after the handshake. */
  readonly error?: Error | undefined;
  destroy(): void;
}

/** Rejects if the connection is not accepted within `withinMs`. */
export async function connectHttp(endpoint: Endpoint, withinMs: number): Promise<HttpConnection> {
  const socket = await openSocket(endpoint, withinMs);
  const agent = new OneConnection(socket);
  const { address, port } = endpoint;
  // `Connection: close` arrives before the socket closes. A request sent in between would get no
  // response.
  let announced = false;
  let failure: Error | undefined;
  socket.once('error', (error) => {
    failure = error;
  });
  return {
    get error() {
      return failure;
    },
    ask: async (request, answerWithinMs) => {
      const how = { agent, withinMs: answerWithinMs };
      const answer = await requestHttp({ ...request, address, port }, how);
      announced ||= answer.headers.connection?.toLowerCase() === 'close';
      return answer;
    },
    get closed() {
      return announced || !socket.writable || socket.readableEnded;
    },
    destroy: () => {
      agent.destroy();
      socket.destroy();
    },
  };
}

/**
 * An agent that sends every request over one given socket. The pool of Node.js would hide which
 * connection is used.
 */
class OneConnection extends Agent {
  readonly #socket: Socket;

  constructor(socket: Socket) {
    super({ keepAlive: true, maxSockets: 1 });
    this.#socket = socket;
  }

  override createConnection(): Socket {
    return this.#socket;
  }
}

function openSocket(endpoint: Endpoint, withinMs: number): Promise<Socket> {
  return new Promise((resolve, reject) => {
    const { socket, readyEvent } = connectTo(endpoint);
    const late = setTimeout(() => {
      socket.destroy();
      reject(new Error(`${endpoint.name}: no connection within ${withinMs} ms`));
    }, withinMs);
    // This handler stays attached, so that an error on an idle connection is not an unhandled
    // error.
    socket.on('error', (error) => {
      clearTimeout(late);
      reject(error);
    });
    socket.once(readyEvent, () => {
      clearTimeout(late);
      resolve(socket);
    });
  });
}
