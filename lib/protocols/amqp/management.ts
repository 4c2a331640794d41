import { type Machine, serviceOf } from '../../core/cluster/machine.ts';
import { wordsOf } from '../../core/errors/client-errors.ts';
import { codeOf, messageOf } from '../../core/errors/errors.ts';
import { parseAnswer } from '../../core/errors/unreadable-answer.ts';
import { shortLine } from '../../core/text/short-line.ts';
import { shortList } from '../../core/text/short-list.ts';
import { type Endpoint, EndpointAgent } from '../endpoint.ts';
import { basicAuth, requestHttp } from '../http/request.ts';
import type { Members } from '../members.ts';
import { type Server, serverAt, serverOn } from '../servers.ts';
import type { AmqpLogin } from './connection.ts';
import { MANAGEMENT_PORT } from './constants.ts';
import { type ManagementApi, REQUEST_TIMEOUT_MS } from './node-status.ts';
import type { AmqpOptions } from './options.ts';
import { execBeside } from './quorum-status.ts';

/** The management APIs of a user's cluster. The plugin may run on only some of the nodes. */
export interface Management {
  /** Asks a node for its API, unless that is known already. Never rejects. */
  find(machine: Machine): Promise<void>;
  /** The node's own API. */
  of(machine: Machine): ManagementApi | undefined;
  /** The APIs of all nodes that have one. Each reports the whole cluster. */
  all(): readonly ManagementApi[];
  hasAny(): boolean;
  /** What is unknown for lack of an API, and the remedy. */
  notes(): readonly string[];
}

type Account = Omit<AmqpLogin, 'port'>;

interface ApiPlace {
  readonly port: number;
  readonly hasTls: boolean;
}

const MANAGEMENT_TLS_PORT = 15671;

/** RabbitMQ closes an idle connection to its API after 5 s. */
const IDLE_MS = 3_000;

export function managementOf(members: Members, options: AmqpOptions, account: Account): Management {
  const { name, nodes, endpointOf, changes } = members;
  const found = new Map<string, { readonly machine: Machine; readonly place: ApiPlace }>();
  const missing = new Map<string, string>();
  const apiAt = (machine: Machine, { port, hasTls }: ApiPlace): ManagementApi => {
    // Without the option `tls`, no CA is known, and the same login already goes to this node unencrypted.
    const { tls = { rejectUnauthorized: false }, ...endpoint } = endpointOf(
      { ...serverOn(nodes, machine), port },
      machine,
    );
    return {
      ...managementAt({ ...endpoint, tls: hasTls ? tls : undefined }, account, nodes),
      retiredAs: (node) =>
        serverAt(changes?.retired('nodes') ?? [], node.split('@')[1] ?? '')?.machine,
      exec: (argv) => execBeside(serviceOf(machine, name), argv),
    };
  };
  const current = () => nodes.flatMap(({ machine }) => found.get(machine) ?? []);
  return {
    find: async (machine) => {
      const place =
        found.get(machine.name)?.place ??
        (await findApi(options, account.user, (one) => apiAt(machine, one)));
      if ('missing' in place) missing.set(machine.name, place.missing);
      else found.set(machine.name, { machine, place });
    },
    of: (machine) => {
      const own = found.get(machine.name);
      return own && apiAt(machine, own.place);
    },
    all: () => current().map(({ machine, place }) => apiAt(machine, place)),
    hasAny: () => current().length > 0,
    notes: () => {
      const lacking = nodes.map(({ machine }) => machine).filter((one) => !found.has(one));
      if (lacking.length === 0) return [];
      const reasons = new Set(lacking.flatMap((one) => missing.get(one) ?? []));
      const why = [...reasons].join('; and ') || 'it has not been asked yet';
      const others = current().map(({ machine }) => machine.name);
      return [
        others.length === 0
          ? `the roles and the redundancy of ${name} are unknown, because ${why}`
          : `in ${name}, the role of ${shortList(lacking)} is known only through ${shortList(others)}, so a split brain may go unseen; on ${shortList(lacking)}, ${why}`,
      ];
    },
  };
}

/** The plugin starts before the AMQP listeners do, so a port that refuses now has no API. */
async function findApi(
  { managementPort }: AmqpOptions,
  user: string,
  apiAt: (place: ApiPlace) => ManagementApi,
): Promise<ApiPlace | { readonly missing: string }> {
  const places = [
    { port: managementPort ?? MANAGEMENT_PORT, hasTls: false },
    { port: managementPort ?? MANAGEMENT_TLS_PORT, hasTls: true },
  ];
  for (const place of places) {
    const failure = await apiAt(place)
      .get('nodes?columns=name')
      .then(
        () => undefined,
        (error: unknown) => error,
      );
    if (failure === undefined) return place;
    if (/certificate/.test(messageOf(failure)))
      return {
        missing: `TLS to the management API at port ${place.port} fails: ${wordsOf(failure)}`,
      };
    if (codeOf(failure) === 'HTTP_401')
      return {
        missing: `${user} may not use the management API; run rabbitmqctl set_user_tags ${user} monitoring`,
      };
  }
  const ports = [...new Set(places.map(({ port }) => port))].join(' or ');
  return {
    missing: `no management API answers at port ${ports}; enable the plugin rabbitmq_management, or set \`managementPort\``,
  };
}

function managementAt(
  endpoint: Endpoint,
  account: Account,
  nodes: readonly Server[],
): Omit<ManagementApi, 'exec'> {
  const agent = new EndpointAgent(endpoint, IDLE_MS);
  return {
    get: async (path) => {
      const { status, body } = await requestHttp(
        { ...endpoint, path: `/api/${path}`, headers: basicAuth(account) },
        { agent, withinMs: REQUEST_TIMEOUT_MS },
      );
      if (status === 404) return undefined;
      if (status >= 300)
        throw Object.assign(
          new Error(`the management API answers with status ${status}: ${shortLine(body)}`),
          { code: `HTTP_${status}` },
        );
      return parseAnswer(`/api/${path}`, body, JSON.parse);
    },
    queuePath: [account.vhost, account.queue].map(encodeURIComponent).join('/'),
    machineOf: (node) => serverAt(nodes, node.split('@')[1] ?? '')?.machine ?? node,
  };
}
