import type { LinkQuality, Receipt } from '../../../core/cluster/network.ts';

/** A gap between arrivals that is too long to be random: the host has held up the link. */
interface Stall {
  readonly from: number;
  readonly until: number;
  readonly beyondChanceMs: number;
}

/** A gap of this many times the mean interval is not random (probability e^-10 per gap). */
const CHANCE = 10;
/** Stalls up to this total change no result by more than its tolerance. */
const NO_STALL_MS = 10;

function findStalls(arrivals: readonly number[]): readonly Stall[] {
  const ordered = arrivals.toSorted((one, other) => one - other);
  const meanMs = ((ordered.at(-1) ?? 0) - (ordered[0] ?? 0)) / (ordered.length - 1);
  return ordered.flatMap((until, index) => {
    const from = ordered[index - 1] ?? until;
    const beyondChanceMs = until - from - CHANCE * meanMs;
    return beyondChanceMs > 0 ? [{ from, until, beyondChanceMs }] : [];
  });
}

/** The total stall time. Many short stalls distort a measurement as much as one long one. */
export function stalledMs(arrivals: readonly number[]): number {
  const allMs = findStalls(arrivals).reduce((sum, one) => sum + one.beyondChanceMs, 0);
  return Math.max(0, allMs - NO_STALL_MS);
}

/**
 * The datagrams that were neither sent nor due during a stall. They are chosen by send time, never
 * by delay, so a wrong delay still shows in them.
 */
export function undisturbed(
  receipts: readonly Receipt[],
  { delayMs, jitterMs }: LinkQuality,
): readonly Receipt[] {
  const found = findStalls(receipts.map(({ receivedAt }) => receivedAt));
  const meetsOne = (at: number, withinMs: number) =>
    found.some(({ from, until }) => from < at + withinMs && until > at - withinMs);
  return receipts.filter(
    ({ sentAt }) => !meetsOne(sentAt, 0) && !meetsOne(sentAt + delayMs, jitterMs),
  );
}
