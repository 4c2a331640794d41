import { type Sequence, sortedBy } from '../../../core/sequence.ts';
import { formatMs } from '../../../core/text/duration.ts';
import type { History } from '../../../history/events.ts';
import type { FinalRead } from '../history/final-reads.ts';
import type { Probe } from '../history/probes.ts';
import type { Count } from './checks.ts';

/** A final read, or several that count as one, that must contain every acknowledged write. */
export interface Place {
  /** Its name in the note. */
  readonly name: string;
  /** Set for the copy of one node in the last pass of final reads. */
  readonly isLastCopy?: boolean;
  /** Positions of the reads. */
  readonly evidence: readonly number[];
  readonly lacks: (write: Probe) => boolean;
}

/**
 * Counts the acknowledged writes that at least one place lacks. The note names the places and the
 * shape of the loss.
 */
export function lossAmong(acknowledged: Sequence<Probe>, places: readonly Place[]): Count {
  const writes = sortedBy(acknowledged, ({ settledAt }) => settledAt);
  const isLost = (write: Probe): boolean => places.some((place) => place.lacks(write));
  const lost = writes.filter(isLost);
  const everywhere = lost.filter((write) => places.every((place) => place.lacks(write)));
  const perPlace = places
    .map((place) => ({ place, count: lost.filter((write) => place.lacks(write)).length }))
    .filter(({ count }) => count > 0);
  const counts = perPlace.map(({ place, count }) => `${count} from ${place.name}`).join(', ');
  const where =
    everywhere.length === lost.length
      ? 'missing from every final read'
      : `missing: ${counts}; ${everywhere.length} missing from every final read`;
  return {
    value: lost.length,
    evidence: [
      ...lost.map(({ settled }) => settled),
      ...perPlace.flatMap(({ place }) => place.evidence),
    ],
    note: [
      `of ${writes.length} acknowledged`,
      ...(lost.length === 0
        ? []
        : [where, `the loss covers ${shapeOf(lost.length, writes.map(isLost))}`]),
    ].join('; '),
    total: writes.length,
    gone: lost,
    surviving: lost.filter((write) => places.some((one) => one.isLastCopy && !one.lacks(write)))
      .length,
  };
}

/** Whether no later pass of final reads followed this read. */
export const isInLastPass = (
  { pass }: FinalRead<unknown>,
  all: readonly FinalRead<unknown>[],
): boolean => pass === 'restarted' || all.every((one) => one.pass === pass);

/** Why no write could have been lost, given the writes that the workload attempted. */
export const whyNeverLost = (tried: Sequence<unknown>): string | undefined =>
  tried.length === 0 ? 'the workload writes nothing' : undefined;

/**
 * Describes which writes were lost, in acknowledgement order. It distinguishes a lost tail from
 * gaps.
 */
function shapeOf(count: number, areLost: Sequence<boolean>): string {
  const [first, last] = [areLost.findIndex(Boolean), areLost.findLastIndex(Boolean)];
  const shape = lossShape({ count, first, last }, areLost.length);
  return shape === 'middle' && count === 1
    ? 'one write in the middle of the run'
    : shapeLabels[shape];
}

const shapeLabels: Readonly<Record<LossShape, string>> = {
  none: 'none',
  prefix: 'the first writes of the run',
  middle: 'consecutive writes in the middle',
  suffix: 'the last writes of the run',
  scattered: 'non-consecutive writes',
  all: 'all writes',
};

/**
 * The position of the lost writes in acknowledgement order, as the measure `lost-writes` reports
 * it. A lost `suffix` means that the newest writes were never made durable or never replicated.
 * Gaps (`scattered`) point to a different cause.
 */
type LossShape = 'none' | 'prefix' | 'middle' | 'suffix' | 'scattered' | 'all';

/** The lost writes, as positions in acknowledgement order, from 0. */
interface LostPositions {
  readonly count: number;
  /** Position of the oldest lost write. Meaningless if `count` is 0. */
  readonly first: number;
  /** Position of the newest lost write. Meaningless if `count` is 0. */
  readonly last: number;
}

/** The shape of a loss among `acknowledged` writes. */
export function lossShape({ count, first, last }: LostPositions, acknowledged: number): LossShape {
  if (count === 0) return 'none';
  if (count === acknowledged) return 'all';
  if (last - first + 1 !== count) return 'scattered';
  if (first === 0) return 'prefix';
  return last === acknowledged - 1 ? 'suffix' : 'middle';
}

/** The tolerance for the time of a `sync`. It takes a while, and is noticed only when it ends. */
const NEAR_MS = 1_000;
/**
 * A `sync` that is older than this does not matter, because the kernel would have written that data
 * anyway (the defaults of dirty_expire_centisecs and dirty_writeback_centisecs).
 */
const WRITTEN_WITHIN_MS = 35_000;

/**
 * Marks a count of lost writes as a lower bound if a `sync` on the host may have saved writes from
 * a power cut. That is the case if the sync came just before the cut, or if the loss reaches back
 * to the sync. Otherwise the system itself has kept later writes, and the sync made no difference.
 */
export function withHostSyncs(count: Count, history: History): Count {
  const syncs = history.events.of('phase').flatMap(({ hostSyncs = [] }) => hostSyncs);
  if (syncs.length === 0 || (count.missing ?? count.notApplicable) !== undefined) return count;
  const limitsLoss = (sync: number): boolean =>
    (count.gone ?? []).some(({ settledAt }) => Math.abs(settledAt - sync) <= NEAR_MS);
  for (const cut of powerCutsIn(history)) {
    const sync = syncs.findLast((t) => t <= cut + NEAR_MS && t >= cut - WRITTEN_WITHIN_MS);
    if (sync === undefined || (cut - sync > NEAR_MS && !limitsLoss(sync))) continue;
    const before = formatMs(Math.max(0, cut - sync));
    const missing = `a \`sync\` outside the machines flushed their disks ${before} before a power cut, which can hide lost writes`;
    return { ...count, missing };
  }
  return count;
}

function powerCutsIn({ events }: History): readonly number[] {
  const cuts = events.of('injection').filter(({ fault }) => fault === 'power-cycle');
  return [
    ...events.of('injected').filter(({ index }) => cuts.some((cut) => cut.index === index)),
    ...events.of('fence').filter(({ power }) => power === 'off'),
  ].map(({ t }) => t);
}
