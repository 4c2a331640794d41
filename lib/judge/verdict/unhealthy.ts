import { formatMs } from '../../core/text/duration.ts';
import type { History } from '../../history/events.ts';
import { loadEndOf } from '../../history/events.ts';
import type { Restart, Unhealthy } from '../../history/format/run-events.ts';
import { repairsOf } from '../../history/harness-log.ts';
import { isExcepted } from '../../model/cluster/health-check.ts';
import { downNodesIn, nameOf, rejectedNodesIn } from './down-nodes.ts';

/** Something that is not healthy at the end. */
export interface UnhealthyPart extends Omit<Unhealthy, 'lacks'> {
  /** Whether the scenario's `mayStayUnhealthy` names it. */
  readonly isAllowed: boolean;
}

/** What is not healthy at the end, except the services that are down and what cannot be healthy without them. */
export function unhealthyPartsIn(history: History): readonly UnhealthyPart[] {
  const down = [...downNodesIn(history), ...rejectedNodesIn(history)]
    .filter(({ after }) => after === 'faults')
    .map(nameOf);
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
 * Whether a system got its redundancy back by itself during the first final read, and kept it. It
 * may have been only slow, because not every product reports the progress of a state transfer. It
 * may also be unable to catch up under load.
 */
export function becameRedundantLate(name: string, history: History): boolean {
  const { events } = history;
  const { from, until } = recoveryWaitOf(history);
  const readAt = events.of('final-read').findLast(({ pass }) => pass === 'live')?.t ?? until;
  const reports = events
    .of('redundancy')
    .filter(({ system, t }) => name === `${system}/redundancy` && t <= readAt)
    // Ignore the first half of the wait, in which the system may not have noticed the last fault
    // yet.
    .filter(({ t }) => t > (from + until) / 2);
  const first = reports.findIndex(({ full }) => full);
  return (
    first !== -1 &&
    reports.slice(first).every(({ full }) => full) &&
    repairsOf(history).length === 0
  );
}

/** Whether a system that lacks redundancy at the end reported a new state in the second half of the wait for recovery. */
export function wasStillChanging(history: History): boolean {
  const { from, until } = recoveryWaitOf(history);
  const names = unhealthyPartsIn(history).map(({ name }) => name);
  const reports = history.events
    .of('redundancy')
    .filter(({ system, t }) => names.includes(`${system}/redundancy`) && t >= from && t <= until);
  return Map.groupBy(reports, ({ system, detail }) => `${system} ${detail}`)
    .values()
    .some(([first]) => first !== undefined && first.t > (from + until) / 2);
}

/** `app/app is not as healthy as before: its health check exits with code 1`. */
export const describeUnhealthy = ({ name, problem, fromStart, isAllowed }: UnhealthyPart): string =>
  `${name} ${fromStart ? 'has not been healthy since the start' : 'is not as healthy as before'}${isAllowed ? ', which the scenario allows' : ''}: ${problem}`;

/**
 * Notes on the checks that already failed before the first fault. A pass says nothing about their
 * recovery.
 */
export const uncheckedNotes = ({ events }: History): readonly string[] =>
  events
    .of('steadiness')
    .flatMap(({ unhealthy = [] }) => unhealthy)
    .filter(({ fromStart }) => !fromStart)
    .map(
      ({ name, problem }) =>
        `${name} was not healthy before the first fault, so its recovery is not checked: ${problem}`,
    );

/**
 * The exit codes that are no failure: 0 for the end of a job, and 143 for a restart that another
 * service has requested with SIGTERM.
 */
const ORDERLY_CODES: readonly number[] = [0, 143];

/**
 * A process counts as started after this time, as it does for Docker's restart policy. Until then,
 * it may exit because another service is not ready.
 */
const STARTED_AFTER_MS = 10_000;

/** The services that failed and were restarted under load, although no fault or step can have caused that. */
function ownExitsIn(history: History): readonly Unhealthy[] {
  const { header, events } = history;
  // In a manual session, the user may have restarted it.
  if (header.schedule.length === events.of('ordered').length) return [];
  const steady = events.of('steadiness')[0];
  if (steady?.steady !== true) return [];
  const until = loadEndOf({ events });
  const restarts = events.of('end').flatMap(({ restarts = [] }) => restarts);
  return [...Map.groupBy(restarts, ({ machine, service }) => `${machine}/${service}`)].flatMap(
    ([name, own]) => {
      const exit = own.find(({ exitCode = 0, exitedMs }, index) => {
        const startedMs = own[index - 1]?.startedMs ?? Number.NEGATIVE_INFINITY;
        return (
          !ORDERLY_CODES.includes(exitCode) &&
          exitedMs > steady.t &&
          exitedMs < until &&
          exitedMs - startedMs >= STARTED_AFTER_MS &&
          !mayFollowFault({ startedMs, exitedMs }, history)
        );
      });
      if (exit === undefined) return [];
      const problem = `it exited with code ${exit.exitCode} at ${formatMs(exit.exitedMs)} without a fault, and was restarted`;
      return { name, problem, code: 'failed' };
    },
  );
}

/** A process that started while its database was down gives up within this time. */
const CALM_FOR_MS = 30_000;

/** Clients may notice an exit before its report arrives. */
const REPORTED_WITHIN_MS = 2_000;

/**
 * Whether a fault may have caused an exit. A process that ran during a fault may notice a dead
 * connection at any later time. For a process that started afterwards, the fault is a possible
 * cause only until the cluster has been healthy for `CALM_FOR_MS`.
 */
function mayFollowFault(
  { startedMs, exitedMs }: Pick<Restart, 'startedMs' | 'exitedMs'>,
  { header, events }: History,
): boolean {
  const faults = events
    .of('injection')
    .filter(({ fault, t }) => fault !== 'none' && fault !== 'wait' && t <= exitedMs);
  if (faults.length === 0) return false;
  const [from, until] = [exitedMs - CALM_FOR_MS, exitedMs - REPORTED_WITHIN_MS];
  const isRecent = (t: number): boolean => from <= t && t <= until;
  const wasOver = ({ index, step }: (typeof faults)[number]): boolean =>
    events.of('healed').some((one) => one.index === index && one.step === step && one.t < from);
  return (
    faults.some((fault) => fault.t > startedMs || !wasOver(fault)) ||
    events.of('redundancy').some(({ full, t }) => !full && isRecent(t)) ||
    header.workloads.some(({ name }) =>
      events
        .operations(name)
        .some(({ outcome, settledAt }) => outcome !== 'ok' && isRecent(settledAt)),
    )
  );
}
