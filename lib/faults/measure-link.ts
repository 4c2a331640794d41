import { allEnded } from '../core/all-ended.ts';
import type { Clock } from '../core/clock.ts';
import type { LinkQuality, Receipt, Vantage } from '../core/network.ts';
import { tokenOf } from './hearing.ts';
import { stalledMs, undisturbed } from './standstills.ts';

/** What a direction did to datagrams that were sent over it. Fractions are 0 to 1. */
export interface MeasuredLink {
  readonly sent: number;
  readonly received: number;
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

/** Measurements, the least disturbed first: a busy machine that holds one up says nothing of the link. */
async function untilUnstalled<T extends { readonly stalledMs: number }>(
  measure: () => Promise<T>,
): Promise<readonly [T, ...T[]]> {
  const looks: [T, ...T[]] = [await measure()];
  while (looks.length < LOOKS && looks[0].stalledMs > 0) {
    looks.push(await measure());
    looks.sort((one, other) => one.stalledMs - other.stalledMs);
  }
  return looks;
}

/** What came of one series of datagrams. */
interface Heard {
  readonly sent: number;
  /** The first copy of each. */
  readonly firsts: readonly Receipt[];
  readonly duplicates: number;
  readonly stalledMs: number;
}

/**
 * Sends datagrams over a direction and says what became of them. Where every series stood still, times are told by
 * the undisturbed datagrams of all, if those are as many as one series has.
 */
export async function measureLink(
  from: Vantage,
  to: Vantage,
  quality: LinkQuality,
  clock: Clock,
): Promise<MeasuredLink> {
  const looks = await untilUnstalled(() => measureOnce(from, to, quality, clock));
  const [best] = looks;
  const pooled = looks.flatMap(({ firsts }) => undisturbed(firsts, quality));
  const isPooled = best.stalledMs > 0 && pooled.length >= best.firsts.length;
  return summarize(best, isPooled ? pooled : best.firsts, quality);
}

const bothReady = (from: Vantage, to: Vantage) => allEnded([from.ready?.(), to.ready?.()]);

async function measureOnce(
  from: Vantage,
  to: Vantage,
  quality: LinkQuality,
  clock: Clock,
): Promise<Heard> {
  await bothReady(from, to);
  const token = tokenOf(clock);
  // Slower than a tenth of a limited link: the probe must not be its own congestion.
  const kbit = quality.kbitPerSecond;
  const gapMs = kbit === undefined ? GAP_MS : Math.max(GAP_MS, (BYTES * 8 * 10) / kbit);
  const count = kbit === undefined ? countFor(quality) : Math.min(countFor(quality), 2_000 / gapMs);
  const sent = Math.max(20, Math.floor(count));
  await from.send(to, { token, count: sent, gapMs, bytes: BYTES });
  await clock.sleep(quality.delayMs + quality.jitterMs + AFTER_MS);
  const receipts = await to.heard(token);
  const copies = Map.groupBy(receipts, ({ sequence }) => sequence);
  const firsts = [...copies.values()].flatMap((same) => same.slice(0, 1));
  return {
    sent,
    firsts,
    duplicates: receipts.length - firsts.length,
    stalledMs: stalledMs(firsts.map(({ receivedAt }) => receivedAt)),
  };
}

/** Of the delays, so much is taken for the jitter: the rest is left out, at both ends alike. */
export const MIDDLE = 0.8;

/**
 * What the receipts of a measurement amount to. Times are those of the first copies, and told by their
 * ranks: a busy machine holds some datagrams up by much, which changes a mean.
 */
function summarize(
  heard: Heard,
  timed: readonly Receipt[],
  { delayMs, jitterMs, reorder }: LinkQuality,
): MeasuredLink {
  const { sent, firsts, duplicates } = heard;
  const received = firsts.length;
  const delays = timed.map(delayOf).toSorted((one, other) => one - other);
  // Those that overtake are the first.
  const ofDelayed = (part: number) =>
    delays[Math.floor((reorder + (1 - reorder) * part) * delays.length)] ?? Number.NaN;
  const part = (count: number) => count / received;
  return {
    sent,
    received,
    delayMs: ofDelayed(0.5),
    jitterMs: (ofDelayed(0.5 + MIDDLE / 2) - ofDelayed(0.5 - MIDDLE / 2)) / 2 / MIDDLE,
    loss: 1 - received / sent,
    duplicate: part(duplicates),
    corrupt: part(firsts.filter(({ intact }) => !intact).length),
    early: part(firsts.filter((one) => delayOf(one) < (delayMs - jitterMs) / 2).length),
    stalledMs: heard.stalledMs,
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
  const [{ rate }] = await untilUnstalled(() => measureBurst(from, to, kbitPerSecond, clock));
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
