import { z } from 'zod';
import type { CacheFate, CacheLoss } from '../core/disk.ts';
import type { Proof } from '../core/history.ts';
import type { Random } from '../core/random.ts';

/** What a power cut does to the writes in the cache of a drive. */
export const driveCache = z.enum(['any', 'lost', 'torn', 'battery']);

export type DriveCache = z.output<typeof driveCache>;

const KEPT_PERCENT = { lost: [0], torn: [50], any: [0, 50, 100] } as const;

/** Of one drive; none for one with a battery. */
export const fateOf = (cache: DriveCache, random: Random): CacheFate | undefined =>
  cache === 'battery'
    ? undefined
    : { keptPercent: random.pick(KEPT_PERCENT[cache]), seed: Math.floor(random.next() * 2 ** 32) };

/** The drive's own count. One that tells nothing, or kept what it had to lose, has not lost its power. */
export function proofOfCache(
  machine: string,
  { keptPercent }: CacheFate,
  loss: CacheLoss | undefined,
): Proof {
  const share = keptPercent === 0 ? 'none' : keptPercent === 100 ? 'all' : 'some';
  const claim = `the drive of ${machine} keeps ${share} of what was not flushed`;
  if (loss === undefined) return { claim, vantage: 'drive', observed: 'no count', holds: false };
  const { heldSectors, lostSectors } = loss;
  return {
    claim,
    vantage: 'drive',
    observed: `${lostSectors} of ${heldSectors} sectors in its cache were lost`,
    holds: share === 'some' || lostSectors === (share === 'none' ? heldSectors : 0),
  };
}
