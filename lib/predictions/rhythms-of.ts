import { UsageError } from '../core/errors.ts';
import type { SystemRhythm } from '../core/rhythm.ts';
import type { Scenario } from '../core/scenario.ts';
import type { Blow } from '../core/schedule.ts';
import type { Topology } from '../core/topology.ts';
import { productNamed } from '../systems/index.ts';
import { howGone, roleOf } from './how-gone.ts';
import { ownLayers } from './of-blow.ts';

/** Every timer of a topology that goes round, by its files. */
export const rhythmsOf = (topology: Topology): readonly SystemRhythm[] =>
  topology.systems.flatMap(({ name: system }) =>
    (productNamed(system)?.rhythms?.(ownLayers(topology, system), topology) ?? []).map((one) => ({
      ...one,
      system,
    })),
  );

/** Those that a blow meets: first what can be seen, and of that the longest period. */
export function rhythmsMetBy(blow: Blow, topology: Topology): readonly SystemRhythm[] {
  const loss = howGone(blow, topology);
  const meeting = { fault: blow.fault.kind, loss, isOfMany: roleOf(blow.target) === undefined };
  const isSeen = ({ sources }: SystemRhythm) => Number(sources !== undefined);
  return rhythmsOf(topology)
    .filter(({ system }) => loss?.service === undefined || loss.systems.includes(system))
    .filter(({ isMetBy }) => isMetBy(meeting))
    .toSorted((one, other) => isSeen(other) - isSeen(one) || other.periodMs - one.periodMs);
}

/** Those that blows wait for; UsageError where one is not there, or can't be seen. */
export function awaitedRhythms({ schedule, topology }: Scenario): readonly SystemRhythm[] {
  if (schedule.every(({ tick }) => tick === undefined)) return [];
  const seen = rhythmsOf(topology).filter(({ sources }) => sources !== undefined);
  const names = seen.map(({ name }) => name);
  const problems = schedule.flatMap(({ tick }, index) =>
    tick === undefined || names.includes(tick.of)
      ? []
      : `blow ${index + 1}: expected a timer whose ticks can be seen, found '${tick.of}'`,
  );
  if (problems.length === 0) return seen;
  throw new UsageError(problems.join('\n'), {
    hint: `With these files ${topology.name} has: ${names.join(', ') || 'none'} (docs/sweep.md).`,
  });
}
