import type { LinkQuality, Receipt } from '../core/network.ts';

/** A time in which nothing arrived, for longer than chance explains: this host held the link up. */
interface Standstill {
  readonly from: number;
  readonly until: number;
  readonly beyondChanceMs: number;
}

/** Longer than the mean time between two arrivals by this factor is more than chance (e^-10 a time). */
const CHANCE = 10;
/** What changes no result by more than is allowed for. */
const NO_STALL_MS = 10;

function standstills(arrivals: readonly number[]): readonly Standstill[] {
  const ordered = arrivals.toSorted((one, other) => one - other);
  const meanMs = ((ordered.at(-1) ?? 0) - (ordered[0] ?? 0)) / (ordered.length - 1);
  return ordered.flatMap((until, index) => {
    const from = ordered[index - 1] ?? until;
    const beyondChanceMs = until - from - CHANCE * meanMs;
    return beyondChanceMs > 0 ? [{ from, until, beyondChanceMs }] : [];
  });
}

/** For how long nothing came beyond what chance explains, in all: many short times harm as one long one does. */
export function stalledMs(arrivals: readonly number[]): number {
  const allMs = standstills(arrivals).reduce((sum, one) => sum + one.beyondChanceMs, 0);
  return Math.max(0, allMs - NO_STALL_MS);
}

/**
 * Those that were neither sent nor could be due in a standstill. They are chosen by
 * when they were sent, never by how long they took: a wrong delay shows in them as it does in all.
 */
export function undisturbed(
  receipts: readonly Receipt[],
  { delayMs, jitterMs }: LinkQuality,
): readonly Receipt[] {
  const found = standstills(receipts.map(({ receivedAt }) => receivedAt));
  const meetsOne = (at: number, withinMs: number) =>
    found.some(({ from, until }) => from < at + withinMs && until > at - withinMs);
  return receipts.filter(
    ({ sentAt }) => !meetsOne(sentAt, 0) && !meetsOne(sentAt + delayMs, jitterMs),
  );
}
