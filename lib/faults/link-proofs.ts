import type { Proof } from '../core/history.ts';
import type { LinkQuality } from '../core/network.ts';
import { type MeasuredLink, MIDDLE } from './measure-link.ts';
import { seenInTime } from './proofs.ts';

/** How far a measured value may be from what was configured. */
const WITHIN = 0.1;
/** Deviations of chance that are allowed for on top: one false alarm in some ten thousand. */
const SIGMAS = 4;

export interface Told {
  readonly what: string;
  readonly unit: 'ms' | '%' | 'kbit/s';
  readonly expected: number;
  /** What would be measured if this part of the harm did nothing. */
  readonly without: number;
  readonly measured: number;
  /** Allowed for chance, in the same unit, beside the 10 %. */
  readonly chance: number;
}

/**
 * That a part of the quality is as configured: within 10 % and chance, and farther from what would
 * be measured without it than chance explains. A setting too small for that is not proven.
 */
export function proofOfPart(told: Told, direction: string): Proof {
  const { what, unit, expected, without, measured, chance } = told;
  const tolerance = Math.max(WITHIN * Math.min(Math.abs(expected - without), expected), chance);
  const tells = Math.abs(expected - without) > tolerance + chance;
  const write = (value: number) => `${Number(value.toPrecision(4))} ${unit}`;
  const doubt = tells ? '' : `; can't be told from ${write(without)}, which is none`;
  const isRight = Math.abs(measured - expected) <= tolerance;
  return {
    claim: `${direction}: ${what} of ${write(expected)}, within ${write(tolerance)}`,
    vantage: 'the receiving end',
    observed: `${write(measured)}${doubt}`,
    ...seenInTime({ isSeen: tells && (isRight || isSlower(told)), isInTime: isRight }),
  };
}

/** As a host that holds datagrams up makes a link, down to half of its speed. A count does not change by that. */
function isSlower({ unit, expected, measured }: Told): boolean {
  const factor = { ms: measured / expected, 'kbit/s': expected / measured, '%': 0 }[unit];
  return factor > 1 && factor <= 2;
}

/** One proof for each part of the quality that was asked for. */
export function proofsOfQuality(
  quality: LinkQuality,
  before: MeasuredLink,
  now: MeasuredLink,
  direction: string,
): readonly Proof[] {
  const proofs = partsOf(quality, before, now)
    .filter((told) => told !== undefined)
    .map((told) => proofOfPart(told, direction));
  const { delayMs, jitterMs, reorder } = quality;
  const sparesNone = reorder === 0 && jitterMs < delayMs;
  return sparesNone ? [...proofs, proofOfAll(now, direction)] : proofs;
}

/** So few may have been sent before the harm was in force, or be held up before they were sent. */
const ESCAPED = 0.01;

/** That the delay meets all of them: half would be enough for what is told of it. */
const proofOfAll = ({ early }: MeasuredLink, direction: string): Proof => ({
  claim: `${direction}: no datagram is spared the delay`,
  vantage: 'the receiving end',
  observed: `${Number((early * 100).toPrecision(2))} % are`,
  holds: early <= ESCAPED,
});

function partsOf(
  quality: LinkQuality,
  before: MeasuredLink,
  now: MeasuredLink,
): readonly (Told | undefined)[] {
  const { loss, duplicate, corrupt } = quality;
  const spoiltHeads = corrupt * HEADER_PART;
  return [
    ...partsOfDelay(quality, before, now),
    fraction('loss', loss, before.loss, now.loss, now.sent, loss * duplicate + spoiltHeads),
    fraction('duplicates', duplicate, before.duplicate, now.duplicate, now.received),
    fraction(
      'changed datagrams',
      corrupt - spoiltHeads,
      before.corrupt,
      now.corrupt,
      now.received,
      spoiltHeads,
    ),
  ];
}

/** What a busy machine of two processors adds to a time at most, where it does so to most of them. */
const SCHEDULING_MS = 0.5;
/** Part of a probe's bits in its headers, where a changed bit makes it lost: 28 of 228 bytes, and less. */
const HEADER_PART = 0.1;

function partsOfDelay(
  { delayMs, jitterMs, reorder }: LinkQuality,
  before: MeasuredLink,
  now: MeasuredLink,
): readonly (Told | undefined)[] {
  if (delayMs === 0) return [];
  // What chance does to a rank among evenly spread delays, of which the overtaking are a part.
  const middle = MIDDLE * (1 - reorder);
  const ofMedian = jitterMs * Math.sqrt((1 + reorder) / (1 - reorder) / now.received);
  const ofJitter = jitterMs * Math.sqrt((1 - middle) / middle / now.received);
  const delay: Told = {
    what: 'delay',
    unit: 'ms',
    expected: before.delayMs + delayMs,
    without: before.delayMs,
    measured: now.delayMs,
    chance: SIGMAS * ofMedian + SCHEDULING_MS,
  };
  const jitter: Told = {
    what: 'jitter',
    unit: 'ms',
    expected: jitterMs,
    without: 0,
    measured: now.jitterMs,
    chance: SIGMAS * ofJitter + SCHEDULING_MS,
  };
  return [
    delay,
    jitterMs === 0 ? undefined : jitter,
    fraction('overtaking', reorder, 0, now.early, now.received),
  ];
}

function fraction(
  what: string,
  part: number,
  before: number,
  measured: number,
  count: number,
  more = 0,
): Told | undefined {
  if (part === 0) return undefined;
  const expected = before + part * (1 - before);
  const chance = SIGMAS * Math.sqrt((expected * (1 - expected)) / count) + more;
  return {
    what,
    unit: '%',
    expected: expected * 100,
    without: before * 100,
    measured: measured * 100,
    // None of so many would be seen by chance alone where nothing is done: a count tells even then.
    chance: Math.min(chance, expected / 2.1) * 100,
  };
}
