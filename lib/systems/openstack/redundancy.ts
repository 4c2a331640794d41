import type { Observation, Redundancy } from '../../core/model/system.ts';

/** Redundancy is full if every instance is reachable, and every RPC service replies to pings. */
export function openstackRedundancy(observations: ReadonlyMap<string, Observation>): Redundancy {
  const silent = [...observations].flatMap(([name, { reachable, answers = true }]) => {
    if (!reachable) return [`${name} (gone)`];
    return answers === true ? [] : [`${name} (${answers === null ? 'not known' : 'running'})`];
  });
  const { size } = observations;
  const others = silent.length === 0 ? '' : `; not: ${silent.join(', ')}`;
  return {
    full: silent.length === 0,
    detail: `${size - silent.length} of ${size} answer${others}`,
  };
}
