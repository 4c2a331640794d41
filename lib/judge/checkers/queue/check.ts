import { counted } from '../examples.ts';
import {
  appearances,
  type Message,
  mayBeConsumed,
  messagesOf,
  reference,
  timesConsumed,
  wasDeliveredOrDrained,
} from './messages.ts';
import { orderViolations } from './order.ts';
import type { QueueHistory, QueueResult, UnexpectedMessage } from './types.ts';

/**
 * Compares the messages sent to a queue with those delivered, or drained at the end. Based on
 * jepsen.checker/total-queue as used on RabbitMQ (jepsen.rabbitmq; aphyr, "Call me maybe:
 * RabbitMQ", 2014): duplicated, recovered, unexpected. measures/data-models/queue.ts counts the lost.
 *
 * Jepsen counts every dequeue as consumption. Here an unacknowledged delivery may be redelivered,
 * and the message must stay in the queue until it is acknowledged. A send with an unknown outcome
 * may or may not be delivered.
 */
export function checkQueue(history: QueueHistory): QueueResult {
  const messages = messagesOf(history);
  const sent = messages.filter(({ send }) => send !== undefined);
  const acknowledged = sent.filter(({ send }) => send?.outcome === 'ok');
  const open = sent.filter(({ send }) => send?.outcome !== 'ok' && send?.outcome !== 'fail');
  const repeated = messages.filter(({ deliveries, drained }) => deliveries.length + drained > 1);
  return {
    indeterminate: open.length,
    duplicated: counted(
      repeated
        .filter(isDuplicated)
        .map((message) => ({ ...appearances(message), consumed: timesConsumed(message) })),
    ),
    redelivered: counted(repeated.filter((one) => !isDuplicated(one)).map(appearances)),
    unsettled: counted([...acknowledged, ...open].filter(isUnsettled).map(appearances)),
    recovered: counted(
      open
        .filter(wasDeliveredOrDrained)
        .flatMap(({ send }) => (send === undefined ? [] : [reference(send)])),
    ),
    unexpected: counted(messages.flatMap(unexpected)),
    orderViolations: counted(orderViolations(messages)),
  };
}

function isDuplicated(message: Message): boolean {
  return timesConsumed(message) > Math.max(1, message.attempts);
}

function isUnsettled(message: Message): boolean {
  return mayBeConsumed(message) && timesConsumed(message) === 0;
}

function unexpected(message: Message): readonly UnexpectedMessage[] {
  const { send, sentAt, deliveries } = message;
  if (!wasDeliveredOrDrained(message)) return [];
  if (send === undefined) return [{ ...appearances(message), kind: 'never-sent' }];
  const known = { ...appearances(message), id: send.id };
  if (send.outcome === 'fail') return [{ ...known, kind: 'failed' }];
  const early = deliveries.some(({ at }) => at < sentAt);
  return early ? [{ ...known, kind: 'before-sent' }] : [];
}
