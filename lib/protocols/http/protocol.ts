import { z } from 'zod';
import type { Host } from '../../core/cluster/machine.ts';
import { portInFiles } from '../hints.ts';
import { currentLogin } from '../login.ts';
import { CONNECT_WITHIN_MS, type Members, type ProtocolSystem, serversFor } from '../members.ts';
import { loginOptions, reference, wireOptions } from '../options.ts';
import { allUp, CONTAINER_POLL_MS, watchContainers } from '../polling.ts';
import type { WireProtocol } from '../protocol.ts';
import { firstOf, type Server } from '../servers.ts';
import { type HttpTarget, openHttpClient } from './client.ts';
import { connectHttp } from './connection.ts';
import { answersAsNow } from './health-check.ts';
import { outcomeFor, ownRequest, referencesOf, resolveRequest } from './own-request.ts';
import { basicAuth } from './request.ts';
import { findWebLoad, httpRequest, largeRequest } from './web-load.ts';

const httpOptions = z.strictObject({
  protocol: z.literal('http'),
  ...wireOptions,
  ...loginOptions('no login'),
  vhost: reference
    .exactOptional()
    .describe('The virtual host, for the Host header. Default: the name that clients connect to.'),
  request: ownRequest
    .exactOptional()
    .describe(
      'What the load sends, and what the answer must be (docs/protocols/http.md). Default: GET, and a status below 400.',
    ),
});

type HttpOptions = z.output<typeof httpOptions>;

export const http = {
  name: 'http',
  options: httpOptions,
  usualPorts: { plain: 80, tls: 443 },
  storesData: false,
  systemName: 'web',
  workload: 'requests',
  secretsIn: ({ request = {} }) => referencesOf(request),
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

function httpSystem(members: Members, options: HttpOptions): ProtocolSystem {
  const { name, nodes, entries, endpointOf } = members;
  const current = currentLogin(members, options, ({ credential }, own) => {
    const { user, password = '', vhost, request = {} } = own;
    const resolved = resolveRequest(request, credential);
    const headers = {
      ...(user !== undefined &&
        basicAuth({ user: credential(user), password: credential(password) })),
      ...(vhost !== undefined && { host: credential(vhost) }),
      ...resolved.headers,
    };
    return { request, sent: { ...resolved, headers } };
  });
  const targetAt = (server: Server, inRun: Host): HttpTarget => {
    const { machine, port } = server;
    const host = port === 80 || port === 443 ? server.host : `${server.host}:${port}`;
    // A connection has one request at a time, whose answer is judged by the same revision.
    let asked = current();
    return {
      endpoint: endpointOf(server, inRun),
      requestFor: (path) => {
        asked = current();
        const { sent } = asked;
        return { ...sent, path: path ?? sent.path, headers: { host, ...sent.headers } };
      },
      outcomeOf: (response) => outcomeFor(asked.request, response, machine),
    };
  };
  return {
    logIn: async (server, inRun) =>
      (await connectHttp(endpointOf(server, inRun), CONNECT_WITHIN_MS)).destroy(),
    watch: watchContainers(name, 'none'),
    minPollIntervalMs: CONTAINER_POLL_MS,
    redundancy: allUp,
    healthChecks: (machines, [first]) => {
      const targetOf = (server: Server) => targetAt(server, firstOf(machines));
      return Promise.all([
        answersAsNow(`${name}/nodes`, nodes, targetOf, first?.value),
        answersAsNow(`${name}/proxies`, entries, targetOf, first?.value),
      ]);
    },
    roles: [],
    dataModels: {
      requests: {
        prepare: async () => undefined,
        open: (machines, options) =>
          openHttpClient(
            () => serversFor(members, entries.length > 0 ? entries : nodes, options.clientIndex),
            options,
            (server) => targetAt(server, firstOf(machines)),
          ),
      },
    },
  };
}
