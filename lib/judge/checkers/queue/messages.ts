import type { Appearances, Delivery, MessageReference, QueueHistory, Send } from './types.ts';

/** A distinct value, with its send and its deliveries. */
export interface Message extends Appearances {
  readonly value: number;
  /** The earliest send with the best outcome. Undefined if the value was never sent. */
  readonly send: Send | undefined;
  /** How many sends may have happened. */
  readonly attempts: number;
  /** The time of the first send that did not definitely fail, in ms. */
  readonly sentAt: number;
}

const ranks = { ok: 0, info: 1, open: 1, fail: 2 } as const;

/**
 * All messages that were sent, delivered or drained. Sent messages come first, by outcome and then
 * completion time.
 */
export function messagesOf({ sends, deliveries, drained }: QueueHistory): readonly Message[] {
  const sent = Map.groupBy(sends.toSorted(bestFirst), ({ value }) => value);
  const delivered = Map.groupBy(deliveries.toSorted(byTime), ({ value }) => value);
  const left = Map.groupBy(drained, (value) => value);
  const neverSent = [...new Set([...delivered.keys(), ...left.keys()])]
    .filter((value) => !sent.has(value))
    .sort((one, other) => one - other);
  return [...sent.keys(), ...neverSent].map((value) => ({
    value,
    ...attemptsOf(sent.get(value) ?? []),
    deliveries: delivered.get(value) ?? [],
    drained: left.get(value)?.length ?? 0,
  }));
}

/** Whether a message was delivered or drained. */
export function wasDeliveredOrDrained({ deliveries, drained }: Appearances): boolean {
  return deliveries.length + drained > 0;
}

/** How often a message was definitely consumed: acknowledged or drained. */
export function timesConsumed({ deliveries, drained }: Appearances): number {
  return deliveries.filter(({ outcome }) => outcome === 'ok').length + drained;
}

/** Whether a message may have been consumed. A delivery with an unknown outcome counts. */
export function mayBeConsumed({ deliveries, drained }: Appearances): boolean {
  return drained > 0 || deliveries.some(({ outcome }) => outcome !== 'fail');
}

/** The fields of a message that a finding shows. */
export function appearances({ value, deliveries, drained }: Message) {
  return { value, deliveries, drained };
}

/** Identifies a sent message in a finding. */
export function reference({ value, id }: Send): MessageReference {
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
export function byTime(one: Delivery, other: Delivery): number {
  return (
    one.at - other.at ||
    one.consumer - other.consumer ||
    one.place - other.place ||
    one.value - other.value ||
    Number(one.redelivered) - Number(other.redelivered) ||
    ranks[one.outcome] - ranks[other.outcome]
  );
}
