import { z } from 'zod';
import { codeOf, messageOf } from '../../core/errors/errors.ts';
import type { Outcome } from '../../core/model/system.ts';
import { openFailoverClient, type Session } from '../failover-client.ts';
import { portInFiles } from '../hints.ts';
import type { Members, ProtocolSystem } from '../members.ts';
import { CONNECT_WITHIN_MS } from '../members.ts';
import { loginOptions, reference, wireOptions } from '../options.ts';
import { allUp, CONTAINER_POLL_MS, watchContainers } from '../polling.ts';
import type { WireProtocol } from '../protocol.ts';
import type { Server } from '../servers.ts';
import { firstOf, rotated } from '../servers.ts';
import { connectHttp, type HttpConnection } from './connection.ts';
import { findWebLoad, httpRequest, largeRequest } from './web-load.ts';

const BACK_OFF_MS = 50;

/** Retry sooner than the kernel, which retransmits a SYN after one second. */
const RECONNECT_WITHIN_MS = 500;

/** Long enough for the client to time out first. */
const ANSWER_WITHIN_MS = 60_000;

const httpOptions = z.strictObject({
  protocol: z.literal('http'),
  ...wireOptions,
  ...loginOptions('no login'),
  vhost: reference
    .exactOptional()
    .describe('The virtual host, for the Host header. Default: the name that clients connect to.'),
});

type HttpOptions = z.output<typeof httpOptions>;

export const http = {
  name: 'http',
  options: httpOptions,
  usualPorts: { plain: 80, tls: 443 },
  storesData: false,
  systemName: 'web',
  workload: 'requests',
  system: httpSystem,
  servers: 'stateless',
  signature: {
    product: /nginx|httpd|apache2|caddy|whoami/,
    ports: [80, 8080],
    answers: (bytes) => /^HTTP\/1\.[01] \d{3}/.test(bytes),
    // The owner of a project usually reaches it through a published port.
    logins: ({ vhosts }) => [
      {},
      ...[...new Set(['localhost', ...vhosts])].map((vhost) => ({ vhost })),
    ],
  },
  hints: {
    proxyText: /proxy_pass/,
    guess: ({ nodes, through }) => {
      const [declared = 80] = nodes.flatMap(({ ports }) => ports);
      const { port, lines } =
        declared === 80
          ? portInFiles(nodes, 80)
          : { port: declared, lines: [{ key: 'port', value: declared }] };
      return { lines: [...lines, ...through(port)] };
    },
  },
  discovery: {
    hello: httpRequest('localhost', '/blackstart'),
    largeMessage: largeRequest,
    findLoad: findWebLoad,
  },
} satisfies WireProtocol<HttpOptions>;

/** GET requests. A status below 400 is a success, so a wrong path or password is no pass. */
function httpSystem(members: Members, { user, password, vhost }: HttpOptions): ProtocolSystem {
  const { name, nodes, entries, endpointOf, credential } = members;
  const login =
    user === undefined ? undefined : `${credential(user)}:${credential(password ?? '')}`;
  const headers = {
    ...(login !== undefined && { authorization: `Basic ${Buffer.from(login).toString('base64')}` }),
    ...(vhost !== undefined && { host: credential(vhost) }),
  };
  return {
    logIn: async (server, inRun) =>
      (await connectHttp(endpointOf(server, inRun), CONNECT_WITHIN_MS)).destroy(),
    watch: watchContainers(name, 'none'),
    minPollIntervalMs: CONTAINER_POLL_MS,
    redundancy: allUp,
    roles: [],
    dataModels: {
      requests: {
        prepare: async () => undefined,
        open: (machines, { clock, clientIndex, timeoutMs }) =>
          openFailoverClient({
            clock,
            timeoutMs,
            backOffMs: BACK_OFF_MS,
            machines: rotated(entries.length > 0 ? entries : nodes, clientIndex),
            connect: async (server, withinMs) => {
              const endpoint = endpointOf(server, firstOf(machines));
              return sessionOn(
                await connectHttp(endpoint, Math.min(withinMs, RECONNECT_WITHIN_MS)),
                server,
                headers,
              );
            },
          }),
      },
    },
  };
}

const sessionOn = (
  connection: HttpConnection,
  { machine, host, port }: Server,
  given: Readonly<Record<string, string>>,
): Session => ({
  get broken() {
    return connection.closed;
  },
  destroy: connection.destroy,
  execute: async ({ value: path }): Promise<Outcome> => {
    const headers = { host: port === 80 || port === 443 ? host : `${host}:${port}`, ...given };
    try {
      const { status } = await connection.ask(
        { path: String(path ?? '/'), headers },
        ANSWER_WITHIN_MS,
      );
      const value = { backend: null, status };
      if (status < 400) return { type: 'ok', machine, value };
      return {
        type: 'info',
        machine,
        value,
        error: { code: `HTTP_${status}`, message: `the server answers with status ${status}` },
      };
    } catch (thrown) {
      connection.destroy();
      return {
        type: 'info',
        error: { code: codeOf(thrown), message: messageOf(thrown) },
        value: { backend: null, status: null },
      };
    }
  },
});
