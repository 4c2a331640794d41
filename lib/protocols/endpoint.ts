import { connect, type Socket } from 'node:net';
import { type ConnectionOptions, connect as connectTls } from 'node:tls';
import type { Host } from '../model/cluster/machine.ts';
import { Agent } from './http/node-http.ts';

/** The host and port that a client connects to. */
export interface Endpoint extends Host {
  readonly port: number;
  /** Absent for a connection without TLS. */
  readonly tls?: ConnectionOptions | undefined;
}

/** Node's codes for a certificate that is not accepted, and for a peer that does not speak TLS. */
export const TLS_ERROR = /CERT|SIGNATURE|^ERR_SSL_|^HANDSHAKE_(NO_)?SSL/;

/** Starts to connect. The socket emits `readyEvent` when it can be used. */
export function connectTo({ address: host, port, tls }: Endpoint): {
  readonly socket: Socket;
  readonly readyEvent: string;
} {
  return tls === undefined
    ? { socket: connect({ host, port, noDelay: true }), readyEvent: 'connect' }
    : { socket: connectTls({ ...tls, host, port }).setNoDelay(), readyEvent: 'secureConnect' };
}

/** An HTTP agent that keeps its connections to one endpoint, with or without TLS. */
export class EndpointAgent extends Agent {
  readonly #endpoint: Endpoint;

  /** @param idleMs after which it closes an unused connection */
  constructor(endpoint: Endpoint, idleMs: number) {
    super({ keepAlive: true, timeout: idleMs });
    this.#endpoint = endpoint;
  }

  override createConnection(): Socket {
    return connectTo(this.#endpoint).socket;
  }
}
