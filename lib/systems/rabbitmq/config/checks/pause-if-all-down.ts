import type { Caveat } from '../../../../core/product/caveat.ts';
import { lastOf, type ParsedSetting } from '../../../../core/product/parsed-setting.ts';

const HANDLING = 'cluster_partition_handling';

/**
 * With pause_if_all_down, a node does not start unless the node list and the recovery mode are set
 * too: rabbit.schema.
 */
export function withoutPauseNodes(settings: readonly ParsedSetting[]): readonly Caveat[] {
  const setting = lastOf(settings, HANDLING);
  if (setting?.value !== 'pause_if_all_down') return [];
  const of = `${HANDLING}.pause_if_all_down`;
  const missing = [`${of}.nodes.`, `${of}.recover`].filter(
    (key) => !settings.some(({ name }) => name.startsWith(key)),
  );
  if (missing.length === 0) return [];
  const keys = missing.map((key) => key.replace(/\.$/, '.1')).join(' and ');
  const words = `rabbitmq does not start with ${HANDLING} pause_if_all_down without ${keys}`;
  return [{ setting, words, stops: true }];
}
