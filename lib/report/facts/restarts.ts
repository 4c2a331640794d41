import { formatMs } from '../../core/text/duration.ts';
import { shortList } from '../../core/text/wording.ts';
import type { History } from '../../history/events.ts';
import type { Restart } from '../../history/format/run-events.ts';
import type { EventOf } from '../../history/history.ts';
import { entryName, isStep, isUntargeted } from '../../model/scenario/step.ts';
import { fencesOf } from './fences.ts';

/** The faults that end each of their targets once. The last two reboot the machine when they are healed. */
const ENDING: readonly string[] = [
  'kill',
  'crash',
  'stop',
  'restart',
  'power-cycle',
  'reboot',
  'replace',
  'disk-wipe',
  'file-damage',
  'disk-error',
  'disk-read-only',
];

/** A fault or a step, until it was healed. */
type Entry = EventOf<'injection'> & { readonly until: number };

/**
 * The restarts from the steady phase on that no fault, step or fencing has ordered. An exit during a fault such as a partition
 * is among them, because only the logs can show whether that fault has led to it.
 */
export function unplannedRestartsIn(history: History): readonly Restart[] {
  const { events } = history;
  const startOf = (name: string): number =>
    events.of('phase').find(({ phase }) => phase === name)?.t ?? Number.POSITIVE_INFINITY;
  const [steady, final] = [startOf('steady'), startOf('final')];
  const all = events.of('end').flatMap(({ restarts = [] }) => restarts);
  const planned = new Set(entriesIn(history).flatMap((entry) => orderedBy(entry, all)));
  // What is still down at the final phase is reported as down, and is started only to be read.
  const isRepair = ({ exitedMs, startedMs }: Restart) => exitedMs < final && startedMs >= final;
  const fences = fencesOf(history);
  const isFenced = ({ machine, exitedMs }: Restart) =>
    fences.some(
      ({ from, to = final, ...one }) =>
        one.machine === machine && from <= exitedMs && exitedMs <= to,
    );
  return all.filter(
    (one) => one.startedMs >= steady && !isFenced(one) && !planned.has(one) && !isRepair(one),
  );
}

const entriesIn = ({ events }: History): readonly Entry[] =>
  events.of('injection').map((entry) => ({
    ...entry,
    until:
      events.of('healed').find(({ index, step }) => index === entry.index && step === entry.step)
        ?.t ?? events.endMs,
  }));

/** The report of an exit may arrive just after the end of the step that has waited for it. */
const LATE_MS = 500;

function orderedBy(
  { fault, machines, services, t, until }: Entry,
  all: readonly Restart[],
): readonly Restart[] {
  // A command may restart any unit of its machine, and any unit may run a container.
  const isTarget = ({ machine, service, inner }: Restart): boolean =>
    services === undefined || inner || fault === 'exec'
      ? machines.includes(machine)
      : services.includes(`${machine}/${service}`);
  const own = all.filter(
    (one) => isTarget(one) && t <= one.exitedMs && one.exitedMs <= until + LATE_MS,
  );
  if (ENDING.includes(fault))
    return [...Map.groupBy(own, nameOf).values()].flatMap((some) => some.slice(0, 1));
  return isStep(fault) && !isUntargeted(fault) && fault !== 'wait' && fault !== 'start-service'
    ? own
    : [];
}

const nameOf = ({ machine, service, inner }: Restart): string =>
  inner ? `the container ${service} on ${machine}` : `${machine}/${service}`;

/** One sentence for each service with such restarts. */
export function restartNotes(history: History): readonly string[] {
  const entries = entriesIn(history);
  const describe = ({ exitedMs, exitCode }: Restart): string => {
    const active = entries.find(({ t, until }) => t <= exitedMs && exitedMs <= until);
    const code = exitCode === undefined ? '' : ` with code ${exitCode}`;
    const during = active ? ` (during ${entryName(active.fault, active.index, active.step)})` : '';
    return `at ${formatMs(exitedMs)}${code}${during}`;
  };
  return [...Map.groupBy(unplannedRestartsIn(history), nameOf)].map(
    ([name, own]) =>
      `${name} was restarted ${own.length === 1 ? 'once' : `${own.length} times`} although Blackstart had not ended it; it exited ${shortList(own.map(describe))}`,
  );
}
