import type { ConfirmChannel } from 'amqplib';
import { monotonicClock } from '../../../../core/async/clock.ts';
import { withTimeout } from '../../../../core/async/within.ts';
import { codeOf, messageOf } from '../../../../core/errors/errors.ts';
import type { Host } from '../../../../model/cluster/machine.ts';
import type { DataModel } from '../../../../model/scenario/system.ts';
import type { Session } from '../../../../protocols/failover-client.ts';
import { whileProgressing } from '../../../../protocols/final-read.ts';
import { virtualIp } from '../names.ts';
import { openClientAt } from './requests.ts';

const QUEUE = 'elements';
const CONNECT_WITHIN_MS = 30_000;

/**
 * The data model `set` for a RabbitMQ broker that Pacemaker manages. Each value is one persistent
 * message in a durable queue. Clients publish to the virtual IP with publisher confirms, and never
 * consume the messages.
 */
export const messageSet: DataModel = {
  notApplicable: { divergence: 'only one broker is active, so there are no replicas to compare' },
  prepare: async (machines) => {
    // Reading declares the queue.
    await elementsAt(virtualIp(machines));
  },
  open: (machines, options) => openClientAt(virtualIp(machines), options, openSession),
  readAll: (machine) => elementsAt(virtualIp([machine])),
};

async function openSession(host: Host, withinMs: number): Promise<Session> {
  const closer = new AbortController();
  const channel = await openChannel(host, closer, withinMs);
  return {
    get broken() {
      return closer.signal.aborted;
    },
    destroy: () => closer.abort(),
    ping: () => channel.prefetch(0),
    execute: async ({ f, value }) => {
      try {
        if (f === 'read') return { type: 'ok', machine: host.name, value: await peek(channel) };
        channel.sendToQueue(QUEUE, Buffer.from(`${value}`), { persistent: true });
        await channel.waitForConfirms();
        return { type: 'ok', machine: host.name };
      } catch (thrown) {
        closer.abort();
        return { type: 'info', error: { code: codeOf(thrown), message: messageOf(thrown) } };
      }
    },
  };
}

async function elementsAt(host: Host): Promise<number[]> {
  const closer = new AbortController();
  const channel = await openChannel(host, closer, CONNECT_WITHIN_MS);
  return whileProgressing('all messages have arrived', (report) => peek(channel, report)).finally(
    () => closer.abort(),
  );
}

/** Every client declares its queue, as OpenStack's services do. A lost queue is therefore recreated empty. */
async function openChannel(
  { address }: Host,
  closer: AbortController,
  withinMs: number,
): Promise<ConfirmChannel> {
  const end = (): void => closer.abort();
  const open = async (): Promise<ConfirmChannel> => {
    const { connect } = await import('amqplib');
    const socket = { signal: closer.signal, noDelay: true };
    const connection = await connect(`amqp://blackstart:blackstart@${address}`, socket);
    connection.on('error', end).on('close', end);
    const channel = await connection.createConfirmChannel();
    channel.on('error', end);
    await channel.assertQueue(QUEUE, { durable: true });
    return channel;
  };
  return withTimeout(monotonicClock, open(), withinMs, 'a channel').catch((error: unknown) => {
    end();
    throw error;
  });
}

/** Gets every message, and then requeues all of them. */
async function peek(channel: ConfirmChannel, report?: (count: number) => void): Promise<number[]> {
  const elements: number[] = [];
  for (
    let message = await channel.get(QUEUE);
    message !== false;
    message = await channel.get(QUEUE)
  ) {
    elements.push(Number(message.content));
    report?.(elements.length);
  }
  await channel.recover();
  return elements;
}
