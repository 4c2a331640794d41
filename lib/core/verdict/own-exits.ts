import type { History } from '../history/events.ts';
import type { Restart, Unhealthy } from '../history/format/run-events.ts';
import { formatMs } from '../text/duration.ts';

/** The end of a job, and a restart that another service has ordered with SIGTERM. */
const ORDERLY_CODES: readonly number[] = [0, 143];

/** Docker too takes a process for started after this time. Until then, it may exit because another is not ready. */
const STARTED_AFTER_MS = 10_000;

/** The services that failed and were restarted under load, although no fault or step can have caused that. */
export function ownExitsIn(history: History): readonly Unhealthy[] {
  const { header, events } = history;
  // In a manual session, the user may have restarted it.
  if (header.schedule.length === events.of('ordered').length) return [];
  const steady = events.of('steadiness')[0];
  if (steady?.steady !== true) return [];
  const until = events.of('phase').find(({ phase }) => phase === 'final')?.t ?? events.endMs;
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

/** A process that began while its database was down has given up after this time. */
const CALM_FOR_MS = 30_000;

/** Clients may notice an exit before its report arrives. */
const REPORTED_WITHIN_MS = 2_000;

/**
 * A process that has lived through a fault may notice a dead connection at any later time. One that began afterwards
 * can blame the fault only until the cluster has been calm for a while.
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
      Iterator.from(events.operations(name)).some(
        ({ outcome, settledAt }) => outcome !== 'ok' && isRecent(settledAt),
      ),
    )
  );
}
