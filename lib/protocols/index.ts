import { amqp } from './amqp/protocol.ts';
import { ceph } from './ceph/protocol.ts';
import { etcd } from './etcd/protocol.ts';
import { http } from './http/protocol.ts';
import { memcached } from './memcached/protocol.ts';
import { mongodb } from './mongodb/protocol.ts';
import { mysql } from './mysql/protocol.ts';
import { openstack } from './openstack/protocol.ts';
import { postgresql } from './postgresql/protocol.ts';
import type { Signature, WireProtocol } from './protocol.ts';
import { redis } from './redis/protocol.ts';
import { redisCluster } from './redis-cluster/protocol.ts';
import { s3 } from './s3/protocol.ts';

/** `init` takes the first protocol that matches a server, so one that builds on another comes before it. */
const [first, ...others] = [
  mysql,
  postgresql,
  mongodb,
  amqp,
  redisCluster,
  redis,
  memcached,
  ceph,
  s3,
  etcd,
  openstack,
  http,
] as const;

export const protocols: readonly WireProtocol[] = [first, ...others];

/** The options of each protocol, with their exact types. A union needs a list that is known not to be empty. */
export const protocolSchemas = [first.options, ...others.map(({ options }) => options)] as const;

/** The nodes of a protocol, or its monitors. */
export interface ServerKind {
  /** The name of the protocol, or of its monitors. */
  readonly spoken: string;
  readonly protocol: WireProtocol;
  readonly signature: Signature;
}

/** Monitors come first, because they are often named after the product of their nodes. */
export const serverKinds: readonly ServerKind[] = [
  ...protocols.flatMap((protocol) => {
    const { monitors } = protocol;
    return monitors ? { spoken: monitors.name, protocol, signature: monitors.signature } : [];
  }),
  ...protocols.map((protocol) => ({
    spoken: protocol.name,
    protocol,
    signature: protocol.signature,
  })),
];

export const isStateless = ({ protocol }: Pick<ServerKind, 'protocol'>): boolean =>
  protocol.servers === 'stateless';
