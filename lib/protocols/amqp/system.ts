import { type Host, type Machine, serviceOf } from '../../core/cluster/machine.ts';
import { wordsOf } from '../../core/errors/client-errors.ts';
import { codeOf, messageOf, UsageError } from '../../core/errors/errors.ts';
import type { DataModel, Observation, Redundancy } from '../../core/model/system.ts';
import { shortLine } from '../../core/text/short-line.ts';
import { type Endpoint, EndpointAgent } from '../endpoint.ts';
import { openFailoverClient } from '../failover-client.ts';
import { basicAuth, requestHttp } from '../http/request.ts';
import { currentLogin } from '../login.ts';
import {
  CONNECT_WITHIN_MS,
  LoginRefused,
  type Members,
  type ProtocolSystem,
  serversFor,
} from '../members.ts';
import { allUp, pollOver } from '../polling.ts';
import { firstOf, type Server, serverAt, serverOn } from '../servers.ts';
import { staysUnknown } from '../stays-unknown.ts';
import { withBulkQueue } from './bulk-queue.ts';
import { type Amqp, type AmqpLogin, connectAmqp } from './connection.ts';
import { MANAGEMENT_PORT } from './constants.ts';
import { type ManagementApi, queueKeySettings, REQUEST_TIMEOUT_MS } from './node-status.ts';
import type { AmqpOptions } from './options.ts';
import { quorumChecks } from './quorum-check.ts';
import { execBeside } from './quorum-status.ts';
import { drain } from './read-all.ts';
import { openSession } from './session.ts';
import { rabbitmqRedundancy, seesAll, watchNode, withGrownQueue } from './watch.ts';

const MANAGEMENT_TLS_PORT = 15671;
const BACK_OFF_MS = 250;

/** RabbitMQ closes an idle connection to its API after 5 s. */
const IDLE_MS = 3_000;

type LoginAt = (server: Server, inRun: Host) => readonly [Endpoint, AmqpLogin];

/** RabbitMQ. Roles and redundancy come from its management API, if the user may use that. */
export function amqpSystem(members: Members, options: AmqpOptions): ProtocolSystem {
  const { name, nodes, credential, endpointOf, changes } = members;
  const user = currentLogin(members, options, (now, own) => ({
    user: now.credential(own.user ?? 'guest'),
    password: now.credential(own.password ?? 'guest'),
  }));
  const account = {
    get user() {
      return user().user;
    },
    get password() {
      return user().password;
    },
    vhost: credential(options.vhost ?? '/'),
    queue: options.queue ?? 'blackstart',
  };
  const loginAt: LoginAt = (server, inRun) => {
    const endpoint = endpointOf(server, inRun);
    return [endpoint, { ...account, ...endpoint }];
  };
  const connect = (server: Server, inRun: Host, withinMs: number): Promise<Amqp> => {
    const [endpoint, login] = loginAt(server, inRun);
    return connectAmqp(endpoint, withinMs, login);
  };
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
  let api: ApiPlace | { readonly missing: string } = { missing: 'it has not been asked yet' };
  // The queue's policy or type decides how many copies are all of them.
  let copies = 1;
  const system: ProtocolSystem = {
    logIn: async (server, inRun) => {
      const amqp = await connect(server, inRun, CONNECT_WITHIN_MS).catch((error: unknown) => {
        throw /ACCESS.REFUSED|Expected ConnectionOpenOk/.test(messageOf(error))
          ? new LoginRefused(refusalOf(error, account))
          : error;
      });
      await amqp.close();
    },
    inspect: async (machines) => {
      if ('missing' in api)
        api = await findApi(options, account.user, (place) => apiAt(firstOf(machines), place));
    },
    keySettings: async (machine) =>
      queueKeySettings('missing' in api ? undefined : apiAt(machine, api), account.queue),
    notes: () =>
      'missing' in api
        ? [`the roles and the redundancy of ${name} are unknown, because ${api.missing}`]
        : [],
    watch: (machine) =>
      'missing' in api
        ? pollOver(
            (withinMs) => connect(serverOn(nodes, machine), machine, withinMs),
            async ({ channel }) => {
              await channel.prefetch(0);
              return { reachable: true, role: 'unknown', members: [], state: {} };
            },
          )
        : watchNode(machine.name, apiAt(machine, api), nodes.length),
    redundancy: staysUnknown((observations) => {
      if ('missing' in api) return allUp(observations);
      const most = Math.max(copies, ...observations.values().map(({ members: own }) => own.length));
      if (changes?.hasAny()) {
        // While a node is replaced, there may be one more.
        const found = rabbitmqRedundancy(Math.min(most, nodes.length))(observations);
        return withGrownQueue(found, observations);
      }
      copies = most;
      return rabbitmqRedundancy(copies)(observations);
    }),
    redundancyWithoutLoad: (observations) =>
      'missing' in api ? allUp(observations) : clustered(observations),
    healthChecks: async (machines) =>
      'missing' in api ? [] : quorumChecks(name, machines, apiAt(firstOf(machines), api)),
    dataModels: { queue: queueOn(members, loginAt, options) },
  };
  return withBulkQueue(system, {
    ...options,
    members,
    connect,
    queue: account.queue,
    remedy: `To allow it, ${permissionsFor(account.user, account.vhost)}.`,
    apiOf: (machine) => ('missing' in api ? undefined : apiAt(machine, api)),
  });
}

/** amqplib drops the text with which the broker refuses a virtual host. */
const refusalOf = (error: unknown, { user, vhost }: Pick<AmqpLogin, 'user' | 'vhost'>): string =>
  /ConnectionOpenOk/.test(messageOf(error))
    ? `the virtual host ${vhost} is missing or down on this node, or ${user} may not use it (see the broker's log); for a missing permission, ${permissionsFor(user, vhost)}`
    : `the broker refuses the user ${user} (ACCESS_REFUSED)`;

const permissionsFor = (user: string, vhost: string): string =>
  `run rabbitmqctl set_permissions -p ${vhost} ${user} '.*' '.*' '.*'`;

function clustered(observations: ReadonlyMap<string, Observation>): Redundancy {
  const together = [...observations.values()].filter((node) =>
    seesAll(node, observations.size),
  ).length;
  return {
    full: together === observations.size,
    detail: `${together} of ${observations.size} nodes see all`,
  };
}

interface ApiPlace {
  readonly port: number;
  readonly hasTls: boolean;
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
  account: Omit<AmqpLogin, 'port'>,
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
      return JSON.parse(body);
    },
    queuePath: [account.vhost, account.queue].map(encodeURIComponent).join('/'),
    machineOf: (node) => serverAt(nodes, node.split('@')[1] ?? '')?.machine ?? node,
  };
}

/** The `queue` data model. There is one pass of final reads, so it drains the queue. */
function queueOn(members: Members, loginAt: LoginAt, { queueType }: AmqpOptions): DataModel {
  const { name, nodes, entries } = members;
  const servers = entries.length > 0 ? entries : nodes;
  let isDrained = false;
  return {
    prepare: async (machines) => {
      isDrained = false;
      const [endpoint, login] = loginAt(firstOf(servers), firstOf(machines));
      const onChannel = async <T>(work: (amqp: Amqp) => Promise<T>): Promise<T> => {
        const amqp = await connectAmqp(endpoint, CONNECT_WITHIN_MS, login);
        return work(amqp).finally(() => amqp.close().catch(amqp.destroy));
      };
      const declare = ({ channel, queue }: Amqp) =>
        channel.assertQueue(queue, {
          durable: true,
          arguments: queueType && { 'x-queue-type': queueType },
        });
      try {
        // A queue from the user's definitions keeps its own arguments.
        const { consumerCount, messageCount } = await onChannel(({ channel, queue }) =>
          channel.checkQueue(queue),
        ).catch(() => onChannel(declare));
        if (consumerCount + messageCount === 0) return;
        // Messages that an application takes would count as lost.
        throw new UsageError(
          `${name}: expected a queue that only the workload uses, found ${login.queue} with ${consumerCount} consumers and ${messageCount} messages`,
          {
            hint: 'Set `queue` to a new name that the same policies match.',
          },
        );
      } catch (cause) {
        if (!/ACCESS.REFUSED|PRECONDITION/.test(messageOf(cause))) throw cause;
        throw new UsageError(
          `${name}: the workload cannot declare the queue ${login.queue}: ${messageOf(cause)}`,
          {
            hint: `Set \`queue\` to one that exists, or ${permissionsFor(login.user, login.vhost)}.`,
            cause,
          },
        );
      }
    },
    open: (machines, { clock, clientIndex, timeoutMs, settings }) =>
      openFailoverClient({
        clock,
        timeoutMs,
        backOffMs: BACK_OFF_MS,
        machines: () =>
          serversFor(members, servers, clientIndex).map((server) =>
            loginAt(server, firstOf(machines)),
          ),
        connect: ([endpoint, login], withinMs) =>
          openSession(endpoint, withinMs, Number(settings['kib'] ?? 0), login),
      }),
    readAll: async (machine) => {
      const [endpoint, login] = loginAt(serverOn(nodes, machine), machine);
      const messages = await drain(endpoint, login).catch((error: unknown) => {
        // An auto-delete queue is gone once the first read has ended.
        if (isDrained && /NOT_FOUND - no queue/.test(messageOf(error))) return [];
        if (!/ACCESS.REFUSED/.test(messageOf(error))) throw error;
        throw new Error(`${messageOf(error)}; ${permissionsFor(login.user, login.vhost)}`);
      });
      isDrained = true;
      return messages;
    },
  };
}
