import { fixtureFolder } from '../../../core/package-folder.ts';
import { seconds } from '../../../core/text/duration.ts';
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
} from '../../../faults/moves.ts';
import { twoPrimaries } from '../../../judge/measures/assertions.ts';
import type { Layers } from '../../../model/product/layers.ts';
import { type Costs, costOfLeader } from '../../../model/product/loss.ts';
import { lastOf } from '../../../model/product/parsed-setting.ts';
import type { PeriodicTimer } from '../../../model/product/periodic-timer.ts';
import type { Product } from '../../../model/product/product.ts';
import type { ProductPromise } from '../../../model/product/survival-promise.ts';
import { all } from '../../../model/scenario/target.ts';
import { set } from '../../../workloads/set.ts';
import { configTexts } from '../../config-files/read.ts';
import { redisLosses } from './config/data-loss.ts';
import { redisEffective } from './config/effective.ts';
import { redisFiles } from './config/file-kinds.ts';
import { UNKNOWN_SETTING } from './config/known-names.ts';
import { readServerFiles } from './config/parse.ts';
import { REDIS, redisVersions, SENTINEL } from './constants.ts';
import { predictRedisLoss } from './predict.ts';
import { redisRecovery } from './recovery.ts';
import { redisSentinel } from './topology.ts';

const redisCosts: Costs = {
  carrier: 'redis',
  of: (loss, { topology, layers }) => {
    if (loss.role === 'replica') return undefined;
    const [config = '', ...overlays] = [layers()].flat();
    const sentinels = topology.machines.filter(({ services }) =>
      services.some(({ name }) => name === SENTINEL),
    ).length;
    // A failed machine takes its sentinel with it.
    const sentinelsLeft = loss.service === undefined ? sentinels - 1 : sentinels;
    // One of the remaining servers becomes the primary.
    const replicasLeft = topology.machines.length - 2;
    const left = { sentinelsLeft, replicasLeft };
    return costOfLeader('the primary', loss, predictRedisLoss({ config, overlays, ...left }));
  },
};

/** Redis's guarantees, limited to those that its suites verify. */
const redisGuarantees: ProductPromise = {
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
  expect: [twoPrimaries.never],
  timing: { steadyMs: seconds(2), stabilityMs: seconds(2) },
  without: [
    'partitions: replication is asynchronous, so an isolated primary acknowledges writes that are discarded later',
    'pauses of more than 3 s: a primary that was replaced during the pause keeps accepting writes until Sentinel demotes it',
  ],
};

export const redisProduct: Product = {
  name: REDIS,
  topology: redisSentinel,
  versions: redisVersions,
  usualMs: { cluster: 25_000, rejoin: 4_500 },
  files: redisFiles,
  unknownSetting: UNKNOWN_SETTING,
  effective: redisEffective,
  losses: redisLosses,
  costs: redisCosts,
  recovery: redisRecovery,
  timers: redisTimers,
  promise: redisGuarantees,
};

function redisTimers(layers: Layers): readonly PeriodicTimer[] {
  const { settings } = readServerFiles(configTexts(layers));
  const isFlushedLater =
    lastOf(settings, 'appendonly')?.value === 'yes' &&
    (lastOf(settings, 'appendfsync')?.value ?? 'everysec') === 'everysec';
  const [config = '', ...overlays] = [layers].flat();
  const ping = predictRedisLoss({ config, overlays }).parts.filter(
    ({ knob }) => knob === 'ping period',
  );
  return [...(isFlushedLater ? [flushes] : []), ...ping.map(({ maxMs }) => pings(maxMs))];
}

/**
 * Only the primary's flushes matter: when it returns, replicas copy its data, whatever they had
 * flushed.
 */
const flushes: PeriodicTimer = {
  name: 'appendfsync',
  tick: 'a flush of the primary',
  periodMs: 1_000,
  isRelevantTo: ({ fault, isOfMany }) => isOfMany && fault === 'power-cycle',
  sources: ({ primaries }) => primaries.flatMap(({ disk }) => disk?.flushes ?? []),
};

/**
 * Each sentinel has its own ping timer, and a quorum decides, so there is no single tick to
 * observe.
 */
const pings = (periodMs: number): PeriodicTimer => ({
  name: 'ping-period',
  tick: 'a ping of the sentinels',
  periodMs,
  isRelevantTo: ({ loss }) =>
    loss !== undefined && loss.role !== 'replica' && (loss.service ?? REDIS) === REDIS,
});
