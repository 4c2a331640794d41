import type { MissedServers, PlannedLoad } from '../../core/model/system.ts';
import { cacheKey } from '../../protocols/cache-entries.ts';
import { hostOf } from '../../protocols/memcached/hashing.ts';

/** The servers to which the clients give none of the workload's keys. */
export function missedServers({ settings, machines }: PlannedLoad): MissedServers | undefined {
  const idle = new Set(machines);
  for (let key = 0; key < Number(settings['keys']) && idle.size > 0; key += 1)
    idle.delete(hostOf(cacheKey(settings, key), machines) ?? '');
  if (idle.size === 0) return undefined;
  return {
    machines: [...idle],
    because: 'the clients hash all of its keys to other servers',
    hint: 'Give the workload more keys.',
  };
}
