import type { Channel, ConsumeMessage, Options } from 'amqplib';
import { monotonicClock } from '../../core/async/clock.ts';
import { eventually } from '../../core/async/eventually.ts';
import { within, withTimeout } from '../../core/async/within.ts';
import type { Host } from '../../core/cluster/machine.ts';
import { messageOf } from '../../core/errors/errors.ts';
import { type Amqp, type AmqpLogin, connectAmqp } from './connection.ts';
import { QUEUE } from './constants.ts';
import { numberIn } from './session.ts';

const CONNECT_WITHIN_MS = 5_000;
const READ_WITHIN_MS = 10_000;
const CLOSE_WITHIN_MS = 1_000;

/**
 * Reads all messages through this node without acknowledging them. Closing the channel requeues
 * them. Resolves only when they are back, so that the next reader finds them.
 */
export async function browse(machine: Host, login?: AmqpLogin): Promise<readonly number[]> {
  const found = await takeAll(machine, { noAck: false }, login);
  if (found.length === 0) return found;
  await connected(
    machine,
    (amqp) => {
      const enough = (ready: number) => ready >= found.length;
      return waitFor(`${machine.name} has all messages back`, amqp, enough, found);
    },
    login,
  );
  return found;
}

/**
 * Reads and removes all messages, with automatic acknowledgement. Acknowledging at the end could
 * requeue some: if the queue is on another node, an ack passes through an extra process there, so
 * the channel's close may overtake it (rabbitmq-server#6126). An interrupted drain may have removed
 * messages that it cannot report. The read is then incomplete, and no message is counted as lost
 * because of it.
 */
export const drain = (machine: Host, login?: AmqpLogin): Promise<readonly number[]> =>
  takeAll(machine, { noAck: true }, login);

const takeAll = (
  machine: Host,
  options: Options.Get,
  login?: AmqpLogin,
): Promise<readonly number[]> =>
  connected(machine, ({ channel, queue }) => takeAllFrom(channel, options, queue), login).catch(
    (error: unknown) => {
      if (!NO_QUEUE.test(messageOf(error))) throw error;
      return [];
    },
  );

/** A queue that was deleted has no messages. One whose node is down gives another 404. */
const NO_QUEUE = /NOT_FOUND - no queue /;

/**
 * Fetches the first message separately, because that response says how many more there are. A ready
 * count of zero does not prove that all have arrived, and messages still in flight would count as
 * lost.
 */
export async function takeAllFrom(
  channel: Channel,
  options: Options.Get,
  queue: string = QUEUE,
): Promise<readonly number[]> {
  const first = await channel.get(queue, options);
  const found = first === false ? [] : [numberIn(first)];
  const held = first === false ? 0 : 1 + first.fields.messageCount;
  const take = (message: ConsumeMessage | null): void => {
    if (message !== null) found.push(numberIn(message));
  };
  await channel.consume(queue, take, options);
  const enough = (ready: number, still: boolean) => found.length >= held && ready === 0 && still;
  await waitFor(`all ${held} messages have arrived`, { channel, queue }, enough, found);
  return found;
}

/**
 * Runs `work` on a new connection, with a timeout: a broken node may accept a request and never
 * respond.
 */
async function connected<T>(
  machine: Host,
  work: (amqp: Amqp) => Promise<T>,
  login?: AmqpLogin,
): Promise<T> {
  const amqp = await connectAmqp(machine, CONNECT_WITHIN_MS, login);
  const what = `${machine.name} to deliver its messages`;
  try {
    return await withTimeout(monotonicClock, work(amqp), READ_WITHIN_MS, what);
  } finally {
    await within(monotonicClock, CLOSE_WITHIN_MS, amqp.close()).catch(() => 'it is closed');
    amqp.destroy();
  }
}

/** Polls the number of ready messages, and whether any message has arrived since the last poll. */
async function waitFor(
  what: string,
  { channel, queue }: { readonly channel: Channel; readonly queue: string },
  enough: (ready: number, still: boolean) => boolean,
  found: readonly number[],
): Promise<void> {
  let before = -1;
  const poll = async () => {
    const { messageCount } = await channel.checkQueue(queue);
    const still = before === found.length;
    before = found.length;
    return enough(messageCount, still)
      ? { done: true }
      : { state: `${messageCount} ready, ${found.length} read` };
  };
  await eventually(what, poll, { clock: monotonicClock, withinMs: READ_WITHIN_MS, everyMs: 50 });
}
