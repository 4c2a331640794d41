import { z } from 'zod';
import { isRefusingStatus } from '../../core/errors/client-errors.ts';
import { messageOf } from '../../core/errors/errors.ts';
import { shortList } from '../../core/text/wording.ts';
import type { Json } from '../../history/format/values.ts';
import type { HealthCheck } from '../../model/cluster/health-check.ts';
import type { Host } from '../../model/cluster/machine.ts';
import { pathOf } from '../../model/deployment/plan.ts';
import { portInFiles } from '../hints.ts';
import {
  CONNECT_WITHIN_MS,
  currentLogin,
  type Members,
  type ProtocolSystem,
  serversFor,
} from '../members.ts';
import { loginOptions, reference, wireOptions } from '../options.ts';
import { allUp, CONTAINER_POLL_MS, containerStates, watchContainers } from '../polling.ts';
import type { WireProtocol } from '../protocol.ts';
import { firstOf, type Server } from '../servers.ts';
import { type HttpTarget, openHttpClient, requestOf } from './client.ts';
import { connectHttp } from './connection.ts';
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
      'What the load sends, and what the answer must be (docs/reference/protocols/http.md). Default: GET, and a status below 400.',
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
    // The revision that sent the current request, and so judges its answer. A connection has one request at a time.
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
    states: containerStates(nodes),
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

/** From good to bad. A server that answers 401 or 404 is alive, though it serves nothing. */
const LEVEL = { serves: 0, alive: 1, down: 2 };

interface Answer {
  readonly level: number;
  /** The status of the response, or why there was none. */
  readonly status: number | string;
  readonly lacksText?: boolean;
}

/**
 * Records how well each server answers now, and returns a check that as many servers still answer that well. Each is
 * asked directly, because a proxy hides a broken server. They are counted, not named, because an active server and its
 * standby may swap roles.
 */
export async function answersAsNow(
  name: string,
  servers: readonly Server[],
  targetOf: (server: Server) => HttpTarget,
  path: Json = null,
): Promise<HealthCheck> {
  const askAll = (): Promise<readonly Answer[]> =>
    Promise.all(servers.map((server) => ask(targetOf(server), path)));
  const first = new Map((await askAll()).map((answer, index) => [servers[index], answer]));
  // A server that joins later must answer at least as well as the worst server did at first.
  const [worst] = [...first.values()].toSorted((one, other) => other.level - one.level);
  const check: HealthCheck['check'] = async () => {
    const before = servers.map((server) => first.get(server) ?? worst);
    const now = await askAll();
    const isGood = [LEVEL.serves, LEVEL.alive]
      .map(reaches)
      .find((test) => now.filter(test).length < before.filter(test).length);
    if (isGood === undefined) return undefined;
    const worse = servers.flatMap(({ id }, index) => {
      const [was, is] = [before[index], now[index]];
      if (!isGood(was) || isGood(is)) return [];
      if (typeof is?.status !== 'number') return `${id} does not answer (${is?.status})`;
      return is.lacksText
        ? `${id} answers without the expected text`
        : `${id} answers with status ${is.status} instead of ${was?.status}`;
    });
    const isRefused = now.some(
      (is, index) => isGood(before[index]) && !isGood(is) && isRefusingStatus(is.status),
    );
    return { problem: shortList(worse), ...(isRefused && { code: 'refused' }) };
  };
  return {
    name,
    check,
    get needs() {
      return servers.map(pathOf);
    },
  };
}

const reaches =
  (level: number) =>
  (answer: Answer | undefined): boolean =>
    answer !== undefined && answer.level <= level;

async function ask(target: HttpTarget, path: Json): Promise<Answer> {
  try {
    const request = requestOf(target, path);
    const connection = await connectHttp(target.endpoint, CONNECT_WITHIN_MS);
    const response = await connection.ask(request, CONNECT_WITHIN_MS).finally(connection.destroy);
    const { status } = response;
    const outcome = target.outcomeOf(response);
    if (outcome.type === 'ok') return { level: LEVEL.serves, status };
    const level = status < 500 ? LEVEL.alive : LEVEL.down;
    return { level, status, lacksText: outcome.error.code === 'HTTP_TEXT' };
  } catch (error) {
    return { level: LEVEL.down, status: messageOf(error) };
  }
}
