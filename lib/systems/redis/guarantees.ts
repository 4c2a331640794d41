import { all } from '../../core/model/target.ts';
import { fixtureFolder } from '../../core/package-folder.ts';
import type { ProductPromise } from '../../core/product/survival-promise.ts';
import { seconds } from '../../core/text/duration.ts';
import {
  noPhantoms,
  nothingDiverged,
  nothingLost,
  twoPrimaries,
} from '../../judge/measures/assertions.ts';
import {
  between,
  cuttingPower,
  group,
  inTurn,
  killing,
  losingPackets,
  pausing,
  restarting,
  serviceOf,
  stallingDisk,
  stopping,
  withRole,
} from '../../scenario/faults/moves.ts';
import { set } from '../../scenario/workloads/set.ts';
import { redisSentinel } from './topology.ts';

/** Redis's guarantees, limited to those that its suites verify. */
export const redisGuarantees: ProductPromise = {
  calledAlso: 'redis',
  usual: () => ({
    topology: redisSentinel({
      rejoin: 'ask-sentinels',
      overlays: [fixtureFolder('variants/redis-fsync-always')],
    }),
    workloads: [set({ on: 'redis' })],
  }),
  moves: [
    killing(serviceOf('redis', withRole('primary')), between(12, 16)),
    stopping(serviceOf('redis', withRole('primary')), between(12, 16)),
    killing(serviceOf('redis', withRole('replica')), between(2, 10)),
    pausing(serviceOf('redis', withRole('primary')), between(1, 3)),
    cuttingPower(withRole('primary'), between(12, 16)),
    cuttingPower(withRole('replica'), between(2, 10)),
    stallingDisk(withRole('replica'), between(1, 10)),
    losingPackets(withRole('primary'), between(3, 8)),
    cuttingPower(group(all()), between(2, 6)),
    restarting(inTurn('redis')),
  ],
  expect: [nothingLost, noPhantoms, nothingDiverged, twoPrimaries.never],
  timing: { steadyMs: seconds(2), stabilityMs: seconds(2) },
  without: [
    'partitions: replication is asynchronous, so an isolated primary acknowledges writes that are discarded later',
    'pauses of more than 3 s: a primary that was replaced during the pause keeps accepting writes until Sentinel demotes it',
  ],
};
