import { UsageError } from '../../core/errors/errors.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import type { Injection } from '../../core/model/schedule.ts';
import type { Topology } from '../../core/model/topology.ts';
import type { SystemTimer } from '../../core/product/periodic-timer.ts';
import { productNamed } from '../../systems/index.ts';
import { roleOf, singleLossOf } from './single-loss.ts';
import { ownLayers } from './system-predictions.ts';

/** Every periodic timer of a topology, according to its files. */
export const periodicTimersOf = (topology: Topology): readonly SystemTimer[] =>
  topology.systems.flatMap(({ name: system }) =>
    (productNamed(system)?.timers?.(ownLayers(topology, system), topology) ?? []).map((one) => ({
      ...one,
      system,
    })),
  );

/** The periodic timers that matter for a fault: observable ones first, then by longest period. */
export function periodicTimersFor(
  injection: Injection,
  topology: Topology,
): readonly SystemTimer[] {
  const loss = singleLossOf(injection, topology);
  const meeting = {
    fault: injection.fault.kind,
    loss,
    isOfMany: roleOf(injection.target) === undefined,
  };
  const isSeen = ({ sources }: SystemTimer) => Number(sources !== undefined);
  return periodicTimersOf(topology)
    .filter(({ system }) => loss?.service === undefined || loss.systems.includes(system))
    .filter(({ isRelevantTo }) => isRelevantTo(meeting))
    .toSorted((one, other) => isSeen(other) - isSeen(one) || other.periodMs - one.periodMs);
}

/**
 * The timers that faults can wait for. Throws UsageError if a fault names one that is missing or
 * not observable.
 */
export function awaitedTimers({ schedule, topology }: Scenario): readonly SystemTimer[] {
  if (schedule.every(({ tick }) => tick === undefined)) return [];
  const seen = periodicTimersOf(topology).filter(({ sources }) => sources !== undefined);
  const names = seen.map(({ name }) => name);
  const problems = schedule.flatMap(({ tick }, index) =>
    tick === undefined || names.includes(tick.of)
      ? []
      : `fault ${index + 1}: expected a timer whose ticks can be observed, found '${tick.of}'`,
  );
  if (problems.length === 0) return seen;
  throw new UsageError(problems.join('\n'), {
    hint: `With these files, ${topology.name} has these timers: ${names.join(', ') || 'none'} (docs/sweep.md).`,
  });
}
