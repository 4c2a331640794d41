import { viewLacks } from '../../core/cluster/fencing/cluster-manager.ts';
import type { Observation, Redundancy } from '../../core/model/system.ts';

/**
 * Redundancy is full if all nodes see each other with all votes, every resource runs, nothing is
 * held twice, every replica keeps up, and no transition is pending.
 */
export function pacemakerRedundancy(observations: ReadonlyMap<string, Observation>): Redundancy {
  const { size } = observations;
  const seen = [...observations.values()];
  const whole = seen.filter(({ state: { sees, quorate } }) => sees === size && quorate).length;
  const lacksVotes = seen.some(({ state: { votes, expectedVotes } }) => votes !== expectedVotes);
  const held = seen.flatMap(({ holds = [] }) => holds);
  const twice = new Set(held.filter((thing, index) => held.indexOf(thing) < index));
  const coordinators = seen.map(({ state }) => state).filter((state) => 'runs' in state);
  const lacks = new Set([
    ...(whole < size ? [`${whole} of ${size} see all and have quorum`] : []),
    ...(whole === size && lacksVotes ? ['a vote is missing'] : []),
    ...[...twice].map((thing) => `${thing} is held twice`),
    ...(coordinators.length === 1 ? [] : [`${coordinators.length} nodes coordinate`]),
    ...coordinators.flatMap((state) => viewLacks(state, size)),
    ...(seen.some(({ role }) => role === 'primary') ? [] : ['no node has address 1']),
    ...[...observations].flatMap(
      ([
        name,
        {
          state: { replication },
        },
      ]) => (replication ? `${name} does not replicate: ${replication}` : []),
    ),
  ]);
  const damages = new Set(
    seen.flatMap(({ state: { damage } }) =>
      damage ? `the disk was found damaged (${damage})` : [],
    ),
  );
  return lacks.size === 0
    ? { full: true, detail: `${size} of ${size} online; ${coordinators[0]?.['runs']}` }
    : { full: false, detail: [...lacks, ...damages].join('; ') };
}
