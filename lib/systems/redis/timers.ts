import { configTexts } from '../../configuration/text/read.ts';
import type { Layers } from '../../core/product/layers.ts';
import { lastOf } from '../../core/product/parsed-setting.ts';
import type { PeriodicTimer } from '../../core/product/periodic-timer.ts';
import { readServerFiles } from './config/parse.ts';
import { REDIS } from './constants.ts';
import { predictRedisLoss } from './predict.ts';

export function redisTimers(layers: Layers): readonly PeriodicTimer[] {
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
