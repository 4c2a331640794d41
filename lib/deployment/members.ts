import type { ComposePlan } from '../core/cluster/compose-plan.ts';
import { UsageError } from '../core/errors/errors.ts';
import { amqpProtocol } from '../protocols/amqp/system.ts';
import { httpProtocol } from '../protocols/http/protocol.ts';
import { memcachedProtocol } from '../protocols/memcached/protocol.ts';
import { SQL_PORT } from '../protocols/mysql/connection.ts';
import { mysqlProtocol } from '../protocols/mysql/system.ts';
import type { Members, Protocol } from '../protocols/protocol.ts';
import { redisProtocol } from '../protocols/redis/system.ts';
import { MEMCACHED_PORT } from '../systems/memcached/names.ts';
import { AMQP_PORT } from '../systems/rabbitmq/constants.ts';
import { REDIS_PORT, SENTINEL_PORT } from '../systems/redis/constants.ts';
import { clientProtocol } from './client/protocol.ts';
import { entriesOf, serversOf } from './directory.ts';
import type { SystemOptions } from './options.ts';

/** The usual port of each protocol, without and with TLS. The harness does not connect to the nodes of a client. */
export const USUAL_PORTS: Readonly<
  Record<SystemOptions['protocol'], readonly [plain: number, tls: number]>
> = {
  mysql: [SQL_PORT, SQL_PORT],
  amqp: [AMQP_PORT, 5671],
  redis: [REDIS_PORT, REDIS_PORT],
  memcached: [MEMCACHED_PORT, MEMCACHED_PORT],
  http: [80, 443],
  client: [0, 0],
};

export type SystemServers = Pick<Members, 'nodes' | 'sentinels' | 'entries'>;

/** The servers that the options of a system name. */
export function serversOfSystem(
  plan: Pick<ComposePlan, 'containers' | 'namespaces'>,
  options: SystemOptions,
): SystemServers {
  if (options.nodes.length === 0)
    throw new UsageError('expected at least one service in nodes, found none', {
      hint: 'List the services of the cluster.',
    });
  if (options.protocol === 'client')
    return { nodes: serversOf(plan, options.nodes, () => 0), sentinels: [], entries: [] };
  const { protocol, nodes, tls, through, port } = options;
  return {
    nodes: serversOf(plan, nodes, portOf(port, USUAL_PORTS[protocol][tls === undefined ? 0 : 1])),
    sentinels:
      protocol === 'redis'
        ? serversOf(plan, options.sentinels ?? [], portOf(options.sentinelPort, SENTINEL_PORT))
        : [],
    entries: through === undefined ? [] : entriesOf(plan, through),
  };
}

const portOf =
  (given: number | Readonly<Record<string, number>> | undefined, usual: number) =>
  (service: string): number =>
    (typeof given === 'object' ? given[service] : given) ?? usual;

export function protocolOf(members: Members, options: SystemOptions): Protocol {
  switch (options.protocol) {
    case 'mysql':
      return mysqlProtocol(members, options);
    case 'amqp':
      return amqpProtocol(members, options);
    case 'redis':
      return redisProtocol(members, options);
    case 'memcached':
      return memcachedProtocol(members);
    case 'http':
      return httpProtocol(members, options);
    case 'client':
      return clientProtocol(members, options);
  }
}
