import type { Observation, Redundancy } from '../../core/model/system.ts';

/** Redundancy is full if every server responds. There is no replication to check. */
export function memcachedRedundancy(observations: ReadonlyMap<string, Observation>): Redundancy {
  const seen = [...observations];
  const silent = seen.filter(([, { reachable }]) => !reachable).map(([name]) => name);
  const answering = `${seen.length - silent.length} of ${seen.length} answer`;
  return {
    full: silent.length === 0,
    detail: silent.length === 0 ? answering : `${answering}, not ${silent.join(', ')}`,
  };
}
