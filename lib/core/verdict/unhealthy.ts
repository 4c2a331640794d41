import { isExcepted } from '../cluster/health-check.ts';
import type { History } from '../history/events.ts';
import type { Unhealthy } from '../history/format/run-events.ts';
import { repairsOf } from '../history/harness-log.ts';
import { formatMs } from '../text/duration.ts';
import { downNodesIn, nameOf } from './down-nodes.ts';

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

/** The end of a job, and a restart that another service has ordered with SIGTERM. */
const ORDERLY_CODES: readonly number[] = [0, 143];

/** Docker too takes a process for started after this time. Until then, it may exit because another is not ready. */
const STARTED_AFTER_MS = 10_000;

/**
 * The services that failed and were restarted in a steady cluster, before any fault or step. Later, a service may exit
 * because it has lost its database, and `nodes-down` finds one that keeps exiting.
 */
function ownExitsIn(history: History): readonly Unhealthy[] {
  const { events } = history;
  const steady = events.of('steadiness')[0];
  if (steady?.steady !== true) return [];
  const first = events.of('injection').find(({ fault }) => fault !== 'none' && fault !== 'wait');
  const until = first?.t ?? recoveryWaitOf(history).until;
  const restarts = events.of('end').flatMap(({ restarts = [] }) => restarts);
  return [...Map.groupBy(restarts, ({ machine, service }) => `${machine}/${service}`)].flatMap(
    ([name, own]) => {
      const exit = own.find(
        ({ exitCode = 0, exitedMs }, index) =>
          !ORDERLY_CODES.includes(exitCode) &&
          exitedMs > steady.t &&
          exitedMs < until &&
          exitedMs - (own[index - 1]?.startedMs ?? -STARTED_AFTER_MS) >= STARTED_AFTER_MS,
      );
      if (exit === undefined) return [];
      const problem = `it exited with code ${exit.exitCode} at ${formatMs(exit.exitedMs)} without a fault, and was restarted`;
      return { name, problem, code: 'failed' };
    },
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
