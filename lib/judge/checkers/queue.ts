import { concatenated, indexedBy, type Sequence, sortedBy } from '../../core/sequence.ts';
import type { Completion } from '../../history/format/load-events.ts';
import { type Counted, counted } from './examples.ts';

/**
 * Compares the messages sent to a queue with those delivered, or drained at the end. Based on
 * jepsen.checker/total-queue as used on RabbitMQ (jepsen.rabbitmq; aphyr, "Call me maybe:
 * RabbitMQ", 2014): duplicated, recovered, unexpected. measures/data-models/queue.ts counts the lost messages.
 *
 * Jepsen counts every dequeue as consumption. Here an unacknowledged delivery may be redelivered,
 * and the message must stay in the queue until it is acknowledged. A send with an unknown outcome
 * may or may not be delivered.
 */
export function checkQueue(history: QueueHistory): QueueResult {
  const index = indexOf(history);
  const messages = irregularMessages(history, index);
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
    orderViolations: counted(orderViolations(index)),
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
function orderViolations({ inOrder, sendsOf, deliveriesOf }: Index): readonly OrderViolation[] {
  const streams = new Map<string, { newest: Arrival | undefined; instant: Arrival[] }>();
  const found: OrderViolation[] = [];
  for (const delivery of inOrder) {
    const send = sendsOf(delivery.value).at(0);
    if (send?.outcome !== 'ok' || delivery.redelivered) continue;
    if (deliveriesOf(delivery.value).at(0) !== delivery) continue;
    const stream = streams.getOrInsert(`${send.producer} ${delivery.consumer}`, {
      newest: undefined,
      instant: [],
    });
    const { at, place } = stream.instant[0]?.delivery ?? delivery;
    if (at !== delivery.at || place !== delivery.place)
      for (const one of stream.instant.splice(0))
        if (stream.newest === undefined || isLater(one, stream.newest)) stream.newest = one;
    const arrival = { send, delivery };
    if (stream.newest && isLater(stream.newest, arrival))
      found.push(violation(arrival, stream.newest));
    stream.instant.push(arrival);
  }
  return found.sort(
    (one, other) =>
      one.earlier.deliveredAt - other.earlier.deliveredAt || one.earlier.id - other.earlier.id,
  );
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

/** A distinct value, with its send and its deliveries. */
interface Message extends Appearances {
  readonly value: number;
  /** The earliest send with the best outcome. Undefined if the value was never sent. */
  readonly send: Send | undefined;
  /** How many sends may have happened. */
  readonly attempts: number;
  /** The time of the first send that did not definitely fail, in ms. */
  readonly sentAt: number;
}

const ranks = { ok: 0, info: 1, open: 1, fail: 2 } as const;

/** What happened to each value. */
interface Index {
  /** All deliveries, by arrival time. */
  readonly inOrder: readonly Delivery[];
  /** By outcome, and then by completion time. */
  sendsOf(value: number): Sequence<Send>;
  deliveriesOf(value: number): Sequence<Delivery>;
  drainsOf(value: number): Sequence<number>;
}

function indexOf({ sends, deliveries, drained }: QueueHistory): Index {
  const inOrder = deliveries.toSorted(byTime);
  const sendsOf = indexedBy(sends, ({ value }) => value);
  return {
    inOrder,
    sendsOf: (value) => [...sendsOf(value)].sort(bestFirst),
    deliveriesOf: indexedBy(inOrder, ({ value }) => value),
    drainsOf: indexedBy(drained, (value) => value),
  };
}

/**
 * The messages that a finding may count, which are few. Sent messages come first, by outcome and then
 * completion time.
 */
function irregularMessages(
  { sends, deliveries, drained }: QueueHistory,
  { sendsOf, deliveriesOf, drainsOf }: Index,
): readonly Message[] {
  const lists = [sends.map(({ value }) => value), deliveries.map(({ value }) => value), drained];
  const values = sortedBy(concatenated(lists), (value) => value);
  const messages = values
    .filter((value, index) => index === 0 || value !== values.at(index - 1))
    .map((value): Message => {
      const { send, attempts, sentAt } = attemptsOf([...sendsOf(value)]);
      return {
        value,
        send,
        attempts,
        sentAt,
        deliveries: [...deliveriesOf(value)],
        drained: drainsOf(value).length,
      };
    });
  return [...messages.filter((one) => !isRegular(one))].sort(({ send: one }, { send: other }) =>
    one && other ? bestFirst(one, other) : Number(!one) - Number(!other),
  );
}

/** Whether a confirmed message was consumed at most once, after it was sent, or a refused one never appeared. */
function isRegular({ send, sentAt, deliveries, drained }: Message): boolean {
  const appeared = deliveries.length + drained;
  if (send?.outcome === 'fail') return appeared === 0;
  return (
    send?.outcome === 'ok' &&
    appeared <= 1 &&
    deliveries.every(({ outcome, at }) => outcome === 'ok' && at >= sentAt)
  );
}

/** Whether a message was delivered or drained. */
function wasDeliveredOrDrained({ deliveries, drained }: Appearances): boolean {
  return deliveries.length + drained > 0;
}

/** How often a message was definitely consumed: acknowledged or drained. */
function timesConsumed({ deliveries, drained }: Appearances): number {
  return deliveries.filter(({ outcome }) => outcome === 'ok').length + drained;
}

/** Whether a message may have been consumed. A delivery with an unknown outcome counts. */
function mayBeConsumed({ deliveries, drained }: Appearances): boolean {
  return drained > 0 || deliveries.some(({ outcome }) => outcome !== 'fail');
}

/** The fields of a message that a finding shows. */
function appearances({ value, deliveries, drained }: Message) {
  return { value, deliveries, drained };
}

/** Identifies a sent message in a finding. */
function reference({ value, id }: Send): MessageReference {
  return { value, id };
}

function attemptsOf(sends: readonly Send[]) {
  const possible = sends.filter(({ outcome }) => outcome !== 'fail');
  const sentAt = possible.reduce((first, { invokedAt }) => Math.min(first, invokedAt), Infinity);
  return { send: sends[0], attempts: possible.length, sentAt };
}

function bestFirst(one: Send, other: Send): number {
  if (one.outcome !== other.outcome) {
    const difference = ranks[one.outcome] - ranks[other.outcome];
    if (difference !== 0) return difference;
  }
  if (one.settledAt !== other.settledAt) return one.settledAt < other.settledAt ? -1 : 1;
  return one.id - other.id;
}

/**
 * Sorts deliveries by arrival time. Ties are broken by consumer only to make the order
 * deterministic.
 */
function byTime(one: Delivery, other: Delivery): number {
  return (
    one.at - other.at ||
    one.consumer - other.consumer ||
    one.place - other.place ||
    one.value - other.value ||
    Number(one.redelivered) - Number(other.redelivered) ||
    ranks[one.outcome] - ranks[other.outcome]
  );
}

/** One attempt to publish a message. Times are ms on one monotonic clock. */
export interface Send {
  readonly id: number;
  /** A producer has one connection at a time and publishes in the order of its invocations. */
  readonly producer: number;
  /** Unique to the message. */
  readonly value: number;
  readonly invokedAt: number;
  /** Infinity while open. */
  readonly settledAt: number;
  /** `ok`: the broker confirmed it. `open` is treated as `info`: the outcome is unknown. */
  readonly outcome: Completion['type'] | 'open';
}

/** A message that a consumer received. */
export interface Delivery {
  readonly value: number;
  readonly consumer: number;
  /** The arrival time, in ms. */
  readonly at: number;
  /**
   * Its position among this consumer's deliveries at the same instant. Equal if their order is
   * unknown.
   */
  readonly place: number;
  /** The broker's flag: it may have been delivered before. */
  readonly redelivered: boolean;
  /** `ok`: acknowledged, and so consumed. `fail`: definitely not acknowledged. `info`: unknown. */
  readonly outcome: Completion['type'];
}

export interface QueueHistory {
  readonly sends: Sequence<Send>;
  readonly deliveries: readonly Delivery[];
  /** The messages that were drained from the queue at the end. They count as consumed. */
  readonly drained: Sequence<number>;
}

interface MessageReference {
  readonly value: number;
  /** The id of its send. */
  readonly id: number;
}

/** The deliveries of a message, and how often it was drained. */
interface Appearances {
  readonly deliveries: readonly Delivery[];
  readonly drained: number;
}

interface DuplicatedMessage extends Appearances {
  readonly value: number;
  /** Acknowledged deliveries and drains. */
  readonly consumed: number;
}

interface UnexpectedMessage extends Appearances {
  readonly value: number;
  /** `before-sent`: it was delivered before its send was invoked. */
  readonly kind: 'failed' | 'never-sent' | 'before-sent';
  readonly id?: number;
}

/** A message that reached a consumer after a message that its producer sent later. */
interface OrderViolation {
  readonly producer: number;
  readonly consumer: number;
  readonly earlier: MessageReference & { readonly deliveredAt: number };
  /** The last-sent message among those that overtook it. */
  readonly later: MessageReference & { readonly deliveredAt: number };
}

export interface QueueResult {
  /** Distinct values with an unknown outcome. */
  readonly indeterminate: number;
  /** Consumed more often than sent. */
  readonly duplicated: Counted<DuplicatedMessage>;
  /** Delivered more than once, but not consumed more often than sent. This is not an anomaly. */
  readonly redelivered: Counted<Appearances & { readonly value: number }>;
  /**
   * Sent and delivered, but neither definitely acknowledged nor drained. They may have been
   * consumed.
   */
  readonly unsettled: Counted<Appearances & { readonly value: number }>;
  /** Sent with an unknown outcome, then delivered or drained. This is not an anomaly. */
  readonly recovered: Counted<MessageReference>;
  readonly unexpected: Counted<UnexpectedMessage>;
  /** Messages that were overtaken, in the order of delivery. */
  readonly orderViolations: Counted<OrderViolation>;
}
