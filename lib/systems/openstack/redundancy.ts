import type { Observation, Redundancy } from '../../core/system.ts';

/** Full: each is there, and answers who calls it by name if that is how it is asked. */
export function allAnswer(observations: ReadonlyMap<string, Observation>): Redundancy {
  const silent = [...observations].flatMap(([name, { reachable, answers = true }]) => {
    if (!reachable) return [`${name} (gone)`];
    return answers === true ? [] : [`${name} (${answers === null ? 'not known' : 'lives'})`];
  });
  const { size } = observations;
  const others = silent.length === 0 ? '' : `; not: ${silent.join(', ')}`;
  return {
    full: silent.length === 0,
    detail: `${size - silent.length} of ${size} answer${others}`,
  };
}
