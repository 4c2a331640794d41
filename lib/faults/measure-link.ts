import { allEnded } from '../core/all-ended.ts';
import type { Clock } from '../core/clock.ts';
import type { LinkQuality, Receipt, Vantage } from '../core/network.ts';
import { tokenOf } from './hearing.ts';
import { stalledMs, undisturbed } from './standstills.ts';

/** What a direction did to datagrams that were sent over it. Fractions are 0 to 1. */
export interface MeasuredLink {
  readonly sent: number;
  readonly received: number;
  /** So many of them tell delay and jitter: those that no standstill of this host met. */
  readonly timed: number;
  /** Half of those that are not to overtake took longer than this. */
  readonly delayMs: number;
  /** The delay was by up to this much more or less, if it varied evenly. */
  readonly jitterMs: number;
  readonly loss: number;
  readonly duplicate: number;
  readonly corrupt: number;
  /** Part of the datagrams that took less than half of the shortest delay of the configured ones. */
  readonly early: number;
  /** For how long no datagram came beyond what chance explains, ms. */
  readonly stalledMs: number;
}

const GAP_MS = 0.5;
const BYTES = 200;
const AFTER_MS = 300;

/** Datagrams enough to see the rarest of the configured events about sixty times. */
function countFor({ loss, duplicate, reorder, corrupt }: LinkQuality): number {
  const rarest = Math.min(...[loss, duplicate, reorder, corrupt].filter((part) => part > 0), 1);
  return Math.min(12_000, Math.max(1_000, Math.round(60 / rarest)));
}

/** A measurement that stood still is made again, so often at most: the one that did so least counts. */
const LOOKS = 5;

/** The least disturbed of some measurements: a busy machine that holds one up says nothing of the link. */
async function leastStalled<T extends { readonly stalledMs: number }>(
  measure: () => Promise<T>,
): Promise<T> {
  let best = await measure();
  for (let look = 1; look < LOOKS && best.stalledMs > 0; look += 1) {
    const next = await measure();
    if (next.stalledMs < best.stalledMs) best = next;
  }
  return best;
}

/** Sends datagrams over a direction and says what became of them, when nothing held them up if that can be had. */
export const measureLink = (
  from: Vantage,
  to: Vantage,
  quality: LinkQuality,
  clock: Clock,
): Promise<MeasuredLink> => leastStalled(() => measureOnce(from, to, quality, clock));

const bothReady = (from: Vantage, to: Vantage) => allEnded([from.ready?.(), to.ready?.()]);

async function measureOnce(
  from: Vantage,
  to: Vantage,
  quality: LinkQuality,
  clock: Clock,
): Promise<MeasuredLink> {
  await bothReady(from, to);
  const token = tokenOf(clock);
  // Slower than a tenth of a limited link: the probe must not be its own congestion.
  const kbit = quality.kbitPerSecond;
  const gapMs = kbit === undefined ? GAP_MS : Math.max(GAP_MS, (BYTES * 8 * 10) / kbit);
  const count = kbit === undefined ? countFor(quality) : Math.min(countFor(quality), 2_000 / gapMs);
  const sent = Math.max(20, Math.floor(count));
  await from.send(to, { token, count: sent, gapMs, bytes: BYTES });
  await clock.sleep(quality.delayMs + quality.jitterMs + AFTER_MS);
  return summarize(await to.heard(token), sent, quality);
}

/** Of the delays, so much is taken for the jitter: the rest is left out, at both ends alike. */
export const MIDDLE = 0.8;

/**
 * What the receipts of a measurement amount to. Times are those of the first copies, and told by their
 * ranks: a busy machine holds some datagrams up by much, which changes a mean.
 */
function summarize(receipts: readonly Receipt[], sent: number, quality: LinkQuality): MeasuredLink {
  const { delayMs, jitterMs, reorder } = quality;
  const first = new Map<number, Receipt>();
  for (const receipt of receipts) {
    if (!first.has(receipt.sequence)) first.set(receipt.sequence, receipt);
  }
  const firsts = [...first.values()];
  const received = firsts.length;
  const delays = undisturbed(firsts, quality)
    .map(delayOf)
    .toSorted((one, other) => one - other);
  // Those that overtake are the first.
  const ofDelayed = (part: number) =>
    delays[Math.floor((reorder + (1 - reorder) * part) * delays.length)] ?? Number.NaN;
  const part = (count: number) => count / received;
  return {
    sent,
    received,
    timed: delays.length,
    delayMs: ofDelayed(0.5),
    jitterMs: (ofDelayed(0.5 + MIDDLE / 2) - ofDelayed(0.5 - MIDDLE / 2)) / 2 / MIDDLE,
    loss: 1 - received / sent,
    duplicate: part(receipts.length - received),
    corrupt: part(firsts.filter(({ intact }) => !intact).length),
    early: part(firsts.filter((one) => delayOf(one) < (delayMs - jitterMs) / 2).length),
    stalledMs: stalledMs(firsts.map(({ receivedAt }) => receivedAt)),
  };
}

const delayOf = ({ sentAt, receivedAt }: Receipt): number => receivedAt - sentAt;

const BURST_MS = 800;
const BURST_BYTES = 1_200;
const FRAME_BYTES = BURST_BYTES + 42;

/** What a direction carries at most, in kbit/s: a burst of twice the rate, from its first to its last. */
export async function measureRate(
  from: Vantage,
  to: Vantage,
  kbitPerSecond: number,
  clock: Clock,
): Promise<number> {
  const { rate } = await leastStalled(() => measureBurst(from, to, kbitPerSecond, clock));
  return rate;
}

async function measureBurst(
  from: Vantage,
  to: Vantage,
  kbitPerSecond: number,
  clock: Clock,
): Promise<{ readonly rate: number; readonly stalledMs: number }> {
  await bothReady(from, to);
  const token = tokenOf(clock);
  const datagramsPerMs = kbitPerSecond / (FRAME_BYTES * 8);
  const count = Math.max(20, Math.ceil(datagramsPerMs * BURST_MS));
  const gapMs = 1 / datagramsPerMs / 2;
  await from.send(to, { token, count, gapMs, bytes: BURST_BYTES });
  await clock.sleep(BURST_MS + AFTER_MS);
  const times = (await to.heard(token)).map(({ receivedAt }) => receivedAt);
  const spanMs = Math.max(...times) - Math.min(...times);
  const rate = ((times.length - 1) * FRAME_BYTES * 8) / spanMs;
  return { rate, stalledMs: stalledMs(times) };
}
