import type { Message } from './messages.ts';
import { byTime, reference } from './messages.ts';
import type { Delivery, OrderViolation, Send } from './types.ts';

interface Arrival {
  readonly send: Send;
  readonly delivery: Delivery;
}

/**
 * Finds messages that reached a consumer after a message that the same producer sent later.
 * RabbitMQ guarantees this order for messages from one channel, through one queue, to one consumer
 * (AMQP 0-9-1, section 4.7; RabbitMQ, "Broker semantics": message ordering guarantees).
 *
 * Only the first delivery of a message counts, and only without the redelivered flag, because
 * requeueing may change a message's position. Unconfirmed sends are ignored, because it is unknown
 * when they took effect. Sends at the same instant, and deliveries at the same instant and
 * position, have no order.
 */
export function orderViolations(messages: readonly Message[]): readonly OrderViolation[] {
  const streams = Map.groupBy(
    messages.flatMap(arrivalOf),
    ({ send, delivery }) => `${send.producer} ${delivery.consumer}`,
  );
  return [...streams.values()]
    .flatMap(overtakenIn)
    .sort(
      (one, other) =>
        one.earlier.deliveredAt - other.earlier.deliveredAt || one.earlier.id - other.earlier.id,
    );
}

function arrivalOf({ send, deliveries }: Message): readonly Arrival[] {
  const [delivery] = deliveries;
  if (send?.outcome !== 'ok' || delivery === undefined || delivery.redelivered) return [];
  return [{ send, delivery }];
}

/** Finds the overtaken messages among those from one producer to one consumer. */
function overtakenIn(arrivals: readonly Arrival[]): readonly OrderViolation[] {
  const instants = Map.groupBy(
    arrivals.toSorted((one, other) => byTime(one.delivery, other.delivery)),
    ({ delivery }) => `${delivery.at} ${delivery.place}`,
  );
  let newest: Arrival | undefined;
  const found: OrderViolation[] = [];
  for (const group of instants.values()) {
    for (const arrival of group) {
      if (newest !== undefined && isLater(newest, arrival)) found.push(violation(arrival, newest));
    }
    for (const arrival of group) {
      if (newest === undefined || isLater(arrival, newest)) newest = arrival;
    }
  }
  return found;
}

function isLater(one: Arrival, other: Arrival): boolean {
  return one.send.invokedAt > other.send.invokedAt;
}

function violation(earlier: Arrival, later: Arrival): OrderViolation {
  return {
    producer: earlier.send.producer,
    consumer: earlier.delivery.consumer,
    earlier: { ...reference(earlier.send), deliveredAt: earlier.delivery.at },
    later: { ...reference(later.send), deliveredAt: later.delivery.at },
  };
}
