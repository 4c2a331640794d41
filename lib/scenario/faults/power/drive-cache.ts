import { z } from 'zod';
import type { Random } from '../../../core/async/random.ts';
import type { CacheLoss, CacheLossPolicy } from '../../../core/cluster/disk.ts';
import type { Proof } from '../../../core/history/format/fault-events.ts';

/** What a power cut does to the writes in the cache of a drive. */
export const driveCache = z.enum(['any', 'lost', 'torn', 'battery']);

export type DriveCache = z.output<typeof driveCache>;

const KEPT_PERCENT = { lost: [0], torn: [50], any: [0, 50, 100] } as const;

/** Chooses what happens to one drive's cache; undefined for a battery-backed cache. */
export const fateOf = (cache: DriveCache, random: Random): CacheLossPolicy | undefined =>
  cache === 'battery'
    ? undefined
    : { keptPercent: random.pick(KEPT_PERCENT[cache]), seed: Math.floor(random.next() * 2 ** 32) };

/**
 * Checks the drive's own sector counts. The proof fails if there are none, or if they contradict
 * the chosen outcome.
 */
export function proofOfCache(
  machine: string,
  { keptPercent }: CacheLossPolicy,
  loss: CacheLoss | undefined,
): Proof {
  const share = keptPercent === 0 ? 'none' : keptPercent === 100 ? 'all' : 'some';
  const statement = `the drive of ${machine} keeps ${share} of its unflushed writes`;
  if (loss === undefined)
    return { statement, observedFrom: 'drive', observed: 'no count', holds: false };
  const { heldSectors, lostSectors } = loss;
  return {
    statement,
    observedFrom: 'drive',
    observed: `${lostSectors} of ${heldSectors} sectors in its cache were lost`,
    holds: share === 'some' || lostSectors === (share === 'none' ? heldSectors : 0),
  };
}
