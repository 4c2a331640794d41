import { isExcepted } from '../cluster/health-check.ts';
import type { History } from '../history/events.ts';
import type { Unhealthy } from '../history/format/run-events.ts';
import { repairsOf } from '../history/harness-log.ts';
import { downNodesIn, nameOf } from './down-nodes.ts';
import { ownExitsIn } from './own-exits.ts';

/** Something that is not healthy at the end. */
export interface UnhealthyPart extends Omit<Unhealthy, 'lacks'> {
  /** Whether the scenario's `mayStayUnhealthy` names it. */
  readonly isAllowed: boolean;
}

/** What is not healthy at the end, except the services that are down and what cannot be healthy without them. */
export function unhealthyPartsIn(history: History): readonly UnhealthyPart[] {
  const down = downNodesIn(history, ({ after }) => after === 'faults').map(nameOf);
  const checked = history.events
    .of('phase')
    .flatMap(({ unhealthy = [] }) => unhealthy)
    .filter(({ lacks = [] }) => !lacks.some((one) => down.includes(one)))
    .filter(({ name }) => !becameRedundantLate(name, history));
  const named = [...down, ...checked.map(({ name }) => name)];
  return [...checked, ...ownExitsIn(history).filter(({ name }) => !named.includes(name))].map(
    ({ lacks: _, ...part }) => ({
      ...part,
      isAllowed: isExcepted(part.name, history.header.mayStayUnhealthy),
    }),
  );
}

/** The time of the wait for recovery. */
export function recoveryWaitOf({ events }: History): { from: number; until: number } {
  const startOf = (name: string): number =>
    events.of('phase').find(({ phase }) => phase === name)?.t ?? events.endMs;
  return { from: startOf('settle'), until: startOf('final') };
}

/**
 * Whether a system got its redundancy back by itself during the first final read, and kept it. It may have been
 * only slow, because not every product reports the progress of a state transfer. Or it cannot catch up under load.
 */
export function becameRedundantLate(name: string, history: History): boolean {
  const { events } = history;
  const { from, until } = recoveryWaitOf(history);
  const readAt = events.of('final-read').findLast(({ pass }) => pass === 'live')?.t ?? until;
  const reports = events
    .of('redundancy')
    .filter(({ system, t }) => name === `${system}/redundancy` && t <= readAt)
    // At first, it may not have noticed the last fault.
    .filter(({ t }) => t > (from + until) / 2);
  const first = reports.findIndex(({ full }) => full);
  return (
    first !== -1 &&
    reports.slice(first).every(({ full }) => full) &&
    repairsOf(history).length === 0
  );
}

/** `app/app is not as healthy as before: its health check exits with code 1`. */
export const describeUnhealthy = ({ name, problem, fromStart, isAllowed }: UnhealthyPart): string =>
  `${name} ${fromStart ? 'has not been healthy since the start' : 'is not as healthy as before'}${isAllowed ? ', which the scenario allows' : ''}: ${problem}`;

/** What a pass does not show. */
export const uncheckedNotes = ({ events }: History): readonly string[] =>
  events
    .of('steadiness')
    .flatMap(({ unhealthy = [] }) => unhealthy)
    .filter(({ fromStart }) => !fromStart)
    .map(
      ({ name, problem }) =>
        `${name} was not healthy before the first fault, so its recovery is not checked: ${problem}`,
    );
