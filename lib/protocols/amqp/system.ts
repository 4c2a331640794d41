import { messageOf, UsageError } from '../../core/errors/errors.ts';
import type { BulkData } from '../../model/cluster/bulk-data.ts';
import type { Host, Machine } from '../../model/cluster/machine.ts';
import type { Client, DataModel, WorkloadClientOptions } from '../../model/scenario/system.ts';
import type { Endpoint } from '../endpoint.ts';
import { openFailoverClient } from '../failover-client.ts';
import {
  CONNECT_WITHIN_MS,
  currentLogin,
  LoginRefused,
  type Members,
  type ProtocolSystem,
  serversFor,
} from '../members.ts';
import { allUp, pollOver } from '../polling.ts';
import { staysUnknown } from '../redundancy.ts';
import { firstOf, type Server, serverOn } from '../servers.ts';
import { type BulkQueues, queueLike, withBulkQueues } from './bulk.ts';
import { type Amqp, type AmqpLogin, connectAmqp } from './connection.ts';
import { managementOf } from './management.ts';
import { type ManagementApi, queueKeySettings } from './node-status.ts';
import type { AmqpOptions } from './options.ts';
import { quorumChecks } from './quorum-status.ts';
import { drain } from './read-all.ts';
import { type Execute, openSession, queueOperations } from './session.ts';
import { AMQP_STATES, areOneCluster, rabbitmqRedundancy, withGrownQueue } from './watch.ts';
import { watchAnyNode } from './watch-any-node.ts';

const BACK_OFF_MS = 250;

type LoginAt = (server: Server, inRun: Host) => readonly [Endpoint, AmqpLogin];

/** What is known about a cluster that Blackstart has set up itself. */
export interface KnownCluster {
  /** Each has the management API. */
  readonly machines: readonly Machine[];
  /** The number of nodes that must have the workload's queue. */
  readonly copies: number;
  /** The pause of a client after a connection has failed. */
  readonly backOffMs: number;
  readonly bulkQueues: BulkQueues;
}

export interface AmqpSystem extends ProtocolSystem {
  readonly bulk: BulkData;
  readonly dataModels: { readonly queue: QueueModel };
  /** The node's own management API, or else that of another node. */
  apiOf(machine: Machine): ManagementApi | undefined;
}

export interface QueueModel extends DataModel {
  /** @param execute replaces the operations, for another data model with the same clients */
  open(machines: readonly Machine[], options: WorkloadClientOptions, execute?: Execute): Client;
  readonly readAll: NonNullable<DataModel['readAll']>;
}

/** RabbitMQ. Roles and redundancy come from its management API, if the user may use that. */
export function amqpSystem(
  members: Members,
  options: AmqpOptions,
  known?: Partial<KnownCluster>,
): AmqpSystem {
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
  const management = managementOf(members, options, account, known?.machines);
  const apiOf = (machine: Machine) => management.of(machine) ?? management.all()[0];
  // The most copies seen so far. A user's policy or queue type decides how many there must be.
  let copies = 1;
  const system: Omit<AmqpSystem, 'bulk'> = {
    apiOf,
    logIn: async (server, inRun) => {
      const amqp = await connect(server, inRun, CONNECT_WITHIN_MS).catch((error: unknown) => {
        throw /ACCESS.REFUSED|Expected ConnectionOpenOk/.test(messageOf(error))
          ? new LoginRefused(refusalOf(error, account))
          : error;
      });
      await amqp.close();
    },
    inspect: async (machines, waiting) => {
      await Promise.all(
        machines.map((one) =>
          waiting ? management.findAtStart(one, waiting) : management.find(one),
        ),
      );
    },
    keySettings: async (machine) => queueKeySettings(apiOf(machine), account.queue),
    product: async (machine) => {
      const { product, destroy } = await connect(
        serverOn(nodes, machine),
        machine,
        CONNECT_WITHIN_MS,
      );
      destroy();
      return product;
    },
    notes: management.notes,
    hasRoles: management.hasAny,
    watch: (machine) =>
      watchAnyNode(machine, management, {
        nodes: nodes.length,
        overAmqp: pollOver(
          (withinMs) => connect(serverOn(nodes, machine), machine, withinMs),
          async ({ channel }) => {
            await channel.prefetch(0);
            return { reachable: true, role: 'unknown', members: [], state: {} };
          },
        ),
      }),
    states: AMQP_STATES,
    redundancy: staysUnknown((observations) => {
      if (!management.hasAny()) return allUp(observations);
      const most = Math.max(copies, ...observations.values().map(({ members: own }) => own.length));
      if (changes?.hasAny()) {
        // While a node is being replaced, there may be one more copy than there are nodes.
        const found = rabbitmqRedundancy(Math.min(most, nodes.length))(observations);
        return withGrownQueue(found, observations);
      }
      copies = most;
      return rabbitmqRedundancy(known?.copies ?? copies)(observations);
    }),
    redundancyWithoutLoad: (observations) =>
      management.hasAny() ? areOneCluster(observations) : allUp(observations),
    healthChecks: async (machines) => {
      const [api] = management.all();
      return api ? quorumChecks(name, machines, api) : [];
    },
    dataModels: { queue: queueOn(members, loginAt, { ...options, ...known }) },
  };
  return withBulkQueues(system, {
    members,
    connect,
    queues: known?.bulkQueues ?? queueLike(account.queue, options.queueType, apiOf),
    remedy: `To allow it, ${permissionsFor(account.user, account.vhost)}.`,
    apiOf,
  });
}

/** amqplib drops the text with which the broker refuses a virtual host. */
const refusalOf = (error: unknown, { user, vhost }: Pick<AmqpLogin, 'user' | 'vhost'>): string =>
  /ConnectionOpenOk/.test(messageOf(error))
    ? `the virtual host ${vhost} is missing or down on this node, or ${user} may not use it (see the broker's log); for a missing permission, ${permissionsFor(user, vhost)}`
    : `the broker refuses the user ${user} (ACCESS_REFUSED)`;

const permissionsFor = (user: string, vhost: string): string =>
  `run rabbitmqctl set_permissions -p ${vhost} ${user} '.*' '.*' '.*'`;

/** The `queue` data model. A final read drains the queue. */
function queueOn(
  members: Members,
  loginAt: LoginAt,
  { queueType, backOffMs = BACK_OFF_MS }: AmqpOptions & Partial<KnownCluster>,
): QueueModel {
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
    open: (
      machines,
      { clock, clientIndex, timeoutMs, settings },
      execute = queueOperations(settings),
    ) =>
      openFailoverClient({
        clock,
        timeoutMs,
        backOffMs,
        machines: () =>
          serversFor(members, servers, clientIndex).map((server) =>
            loginAt(server, firstOf(machines)),
          ),
        connect: ([endpoint, login], withinMs) => openSession(endpoint, withinMs, execute, login),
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
