import { configTexts } from '../../core/config-texts.ts';
import { lastOf } from '../../core/found-setting.ts';
import type { Layers } from '../../core/layers.ts';
import type { PeriodicTimer } from '../../core/rhythm.ts';
import { REDIS } from './port.ts';
import { predictRedisLoss } from './prediction.ts';
import { readServerFiles } from './read-directives.ts';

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
  ...{ name: 'appendfsync', tick: 'a flush of the primary', periodMs: 1_000 },
  isRelevantTo: ({ fault, isOfMany }) => isOfMany && fault === 'power-cycle',
  sources: ({ primaries }) => primaries.flatMap(({ disk }) => disk.flushes ?? []),
};

/**
 * Each sentinel has its own ping timer, and a quorum decides, so there is no single tick to
 * observe.
 */
const pings = (periodMs: number): PeriodicTimer => ({
  ...{ name: 'ping-period', tick: 'a ping of the sentinels', periodMs },
  isRelevantTo: ({ loss }) =>
    loss !== undefined && loss.role !== 'replica' && (loss.service ?? REDIS) === REDIS,
});
