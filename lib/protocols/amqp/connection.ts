import type { Socket } from 'node:net';
import type { ChannelModel, ConfirmChannel } from 'amqplib';
import { monotonicClock } from '../../core/async/clock.ts';
import { within } from '../../core/async/within.ts';
import type { Host } from '../../model/cluster/machine.ts';
import type { Endpoint } from '../endpoint.ts';
import { AMQP_PORT, account, QUEUE } from './options.ts';

/** The AMQP heartbeat timeout in seconds: oslo.messaging's heartbeat_timeout_threshold. */
const HEARTBEAT_S = 60;

/** One connection to one node with one channel in confirm mode. */
export interface Amqp {
  readonly host: Host;
  readonly channel: ConfirmChannel;
  /** The queue that the workload uses. */
  readonly queue: string;
  /**
   * Why the node or the network closed the connection or channel; undefined while both are open.
   */
  readonly lost: Error | undefined;
  /** The name and the version that the broker has announced. */
  readonly product: string;
  /** Set while an alarm of the broker blocks this publisher. */
  readonly blocked?: string | undefined;
  /** Replaces the channel by a new one on the same connection. If that fails, the connection counts as lost. */
  renewChannel(): Promise<void>;
  /** Closes gracefully, so that unacknowledged messages are requeued at once. */
  close(): Promise<void>;
  /** Closes the socket at once, even during an operation. */
  destroy(): void;
}

/** How clients log in, and which queue they use. */
export interface AmqpLogin extends Pick<Endpoint, 'port' | 'tls'> {
  readonly user: string;
  readonly password: string;
  readonly vhost: string;
  readonly queue: string;
}

export const OUR_LOGIN: AmqpLogin = { ...account, port: AMQP_PORT, vhost: '/', queue: QUEUE };

/** Connects, logs in and opens the channel. Rejects if that takes longer than `withinMs`. */
export async function connectAmqp(
  host: Host,
  withinMs: number,
  login: AmqpLogin = OUR_LOGIN,
): Promise<Amqp> {
  let abandoned = false;
  const opening = open(host, withinMs, login).then((amqp) => {
    if (abandoned) amqp.destroy();
    return amqp;
  });
  const found = await within(monotonicClock, withinMs, opening);
  if (found !== 'late') return found.value;
  abandoned = true;
  opening.catch(() => 'the caller has already timed out');
  throw new Error(`${host.name}: no channel within ${withinMs} ms`);
}

async function open(host: Host, timeoutMs: number, login: AmqpLogin): Promise<Amqp> {
  const { connect } = await import('amqplib');
  const model = await connect(
    {
      protocol: login.tls === undefined ? 'amqp' : 'amqps',
      hostname: host.address,
      port: login.port,
      username: login.user,
      password: login.password,
      vhost: encodeURIComponent(login.vhost),
      heartbeat: HEARTBEAT_S,
    },
    { ...login.tls, timeout: timeoutMs, noDelay: true },
  );
  let lost: Error | undefined;
  const lose = (error?: Error): void => {
    lost ??= error ?? new Error('the connection was closed');
  };
  model.on('error', lose);
  model.on('close', lose);
  let blocked: string | undefined;
  model.on('blocked', (reason) => {
    blocked = `the broker blocks publishers: ${reason}`;
  });
  model.on('unblocked', () => {
    blocked = undefined;
  });
  const openChannel = async (): Promise<ConfirmChannel> =>
    (await model.createConfirmChannel()).on('error', lose).on('close', lose);
  let channel = await openChannel().catch((error: unknown) => {
    socketOf(model).destroy();
    throw error;
  });
  const { product, version } = model.connection.serverProperties;
  const renewChannel = async (): Promise<void> => {
    await channel.off('close', lose).close();
    channel = await openChannel();
  };
  return {
    get channel() {
      return channel;
    },
    renewChannel: () => renewChannel().catch(lose),
    product: `${product} ${version}`,
    queue: login.queue,
    host,
    get lost() {
      return lost;
    },
    get blocked() {
      return blocked;
    },
    close: () => model.close(),
    destroy: () => socketOf(model).destroy(),
  };
}

/**
 * The underlying socket. The driver has no other way to drop a connection to an unresponsive peer.
 */
function socketOf(model: ChannelModel): Socket {
  const connection: { readonly stream?: Socket } = model.connection as object;
  if (connection.stream === undefined)
    throw new TypeError('expected amqplib to have its socket in connection.stream');
  return connection.stream;
}

const DECLARE_WITHIN_MS = 10_000;

/** Declares queues, exchanges or bindings on a connection of its own. */
export async function declareOn(
  host: Host,
  declare: (channel: ConfirmChannel) => Promise<unknown>,
): Promise<void> {
  const amqp = await connectAmqp(host, DECLARE_WITHIN_MS);
  try {
    await declare(amqp.channel);
  } catch (error) {
    // If the broker closed the connection, its error is more informative than the channel's.
    const why = amqp.lost ?? error;
    amqp.destroy();
    throw why;
  }
  await amqp.close();
}
