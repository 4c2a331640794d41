import type { Sequence } from '../../core/sequence.ts';
import { formatMs } from '../../core/text/duration.ts';
import { shortList } from '../../core/text/wording.ts';
import type { History } from '../../history/events.ts';
import type { DownService } from '../../history/format/run-events.ts';
import { type Poll, pollsBySystem, upTo } from '../../history/polls.ts';

/** A service that did not come back, as a history records it. */
export interface DownNode extends DownService {
  /** What it did not come back from: the faults, or the final restart of all services. */
  readonly after: 'faults' | 'restart';
  /** When the run stopped waiting for it. */
  readonly untilMs: number;
  /** Position of the event that records it. */
  readonly evidence: number;
}

/** Every service that did not come back, although it had to. */
export const downNodesIn = (
  history: History,
  counts: (node: DownNode) => boolean = () => true,
): readonly DownNode[] => nodesIn(history, (node) => !node.rejectedBy && counts(node));

/** The services that did not come back after a file of their node was damaged. They need not. */
export const rejectedNodesIn = (history: History): readonly DownNode[] =>
  nodesIn(history, ({ rejectedBy }) => rejectedBy !== undefined);

/** Whether the run left out its final restart, because a rejected node was down before it. */
export const skipsRestart = ({ events }: History): boolean =>
  events.of('phase').some(({ down }) => down?.some(({ rejectedBy }) => rejectedBy)) ||
  events.of('end').some(({ down }) => down?.some((one) => one.rejectedBy && one.afterLoad));

/** A service that was down both before and after the final restart is listed once. */
function nodesIn(history: History, counts: (node: DownNode) => boolean): readonly DownNode[] {
  const { events } = history;
  const all = [...events.recorded('phase'), ...events.recorded('end')]
    .flatMap(({ event: { type, t, down = [] }, position }) =>
      down.map((one): DownNode => {
        const after = type === 'phase' || one.afterLoad ? 'faults' : 'restart';
        return { ...one, after, untilMs: t, evidence: position };
      }),
    )
    .filter((node) => counts(node) && !cameBackLate(node, events) && !takesWrites(node, history));
  return all.filter((one) => all.find((other) => nameOf(other) === nameOf(one)) === one);
}

/**
 * Whether a node still accepted writes. One without a role may do so, such as the donor of a state
 * transfer.
 */
const takesWrites = (node: DownNode, { header, events }: History): boolean =>
  node.state === 'no-primary' &&
  node.outside === undefined &&
  header.workloads
    .filter(({ nodes }) => nodes?.includes(nameOf(node)))
    .map(({ name }) => events.operations(name))
    .some((operations) =>
      operations.some(
        ({ f, outcome, machine, invokedAt }) =>
          f === 'add' &&
          outcome === 'ok' &&
          machine === node.machine &&
          invokedAt > Math.max(node.sinceMs, node.untilMs - header.stabilityMs),
      ),
    );

/**
 * A running process counts as hung only after this long, because a scenario may wait only briefly
 * for recovery.
 */
const HUNG_AFTER_MS = 30_000;

/** The nodes that fail a run. The final restart has its own time limit, which the product sets. */
export const stayingDown = (history: History): readonly DownNode[] =>
  downNodesIn(
    history,
    (node) =>
      node.state === 'exited' ||
      node.after === 'restart' ||
      node.untilMs - dueFrom(node, history) >= HUNG_AFTER_MS,
  );

/** The time from which a node should have been back. It may be down while a fault lasts. */
export const dueFrom = ({ sinceMs }: DownNode, { events }: History): number =>
  Math.max(sinceMs, ...events.of('healed').map(({ t }) => t));

/**
 * A process that uses less than this percentage of one CPU is idle. One that is only starved gets
 * more, unless over fifty processes compete for each CPU.
 */
const IDLE_PERCENT = 2;

/**
 * The project may have a script that does the operator's work. It gets this long after the node
 * first responds.
 */
const OPERATOR_WITHIN_MS = 20_000;

/** Whether a node would have stayed down on a faster host too. */
export const isStuck = (node: DownNode, history: History): boolean =>
  node.state === 'exited' ||
  node.isRefused === true ||
  waitedForOperator(node, history) ||
  wasIdle(node, history);

function waitedForOperator(node: DownNode, history: History): boolean {
  if (!node.needsOperator) return false;
  const [from, until] = [dueFrom(node, history), node.untilMs - OPERATOR_WITHIN_MS];
  const systems = pollsOn(node, history.events)
    .map((polls) => upTo(polls, until).slice(upTo(polls, from).length))
    .filter(({ length }) => length > 0);
  return systems.length > 0 && systems.every((own) => own.some(({ reachable }) => reachable));
}

/** The polls of a node's machine, for each of its systems. */
const pollsOn = ({ machine }: DownNode, events: History['events']): readonly Sequence<Poll>[] =>
  [...pollsBySystem(events).values()].map(({ byMachine }) => byMachine.get(machine) ?? []);

/** Whether a node used almost no CPU while the run waited for it. */
function wasIdle(node: DownNode, history: History): boolean {
  const from = dueFrom(node, history);
  const samples = history.events.of('harness').filter(({ t }) => t > from && t <= node.untilMs);
  // The units of a whole machine are measured together.
  const used = samples.flatMap(({ cpuUse }) =>
    cpuUse
      ? (cpuUse.servicesPercent[nameOf(node)] ?? cpuUse.servicesPercent[node.machine] ?? 0)
      : [],
  );
  if (used.length * 2 <= samples.length) return false;
  return used.reduce((sum, percent) => sum + percent, 0) / used.length < IDLE_PERCENT;
}

/**
 * Whether a node that was still recovering when the wait ended, as in a state transfer, had its
 * role again before the final restart. Such a node is slow and not down, so the limits on recovery
 * times judge it.
 */
function cameBackLate(node: DownNode, events: History['events']): boolean {
  if (node.after === 'restart' || node.state === 'exited') return false;
  const readAt = events.of('final-read').findLast(({ pass }) => pass === 'live')?.t ?? node.untilMs;
  const wasDownAt = (time: number): boolean =>
    pollsOn(node, events)
      .flatMap((polls) => upTo(polls, time).at(-1) ?? [])
      .some(({ reachable, role }) => !reachable || role === 'none');
  return wasDownAt(node.untilMs) && !wasDownAt(readAt);
}

/** `galera-1/mariadb is down since 12.3 s into the run; at the end, it had exited with code 1`. Its state may have changed in between. */
export function describeDown(node: DownNode): string {
  const when = node.after === 'restart' ? 'after the final restart' : 'at the end';
  return `${nameOf(node)} is ${describeState(node)} since ${formatMs(node.sinceMs)} into the run; ${when}, ${howDown(node)}${whyLeftDown(node)}`;
}

/** `down: galera-1/mariadb since 12.3 s, galera-2/mariadb since 27.1 s`. */
export const summarizeDown = (nodes: readonly DownNode[]): string =>
  [...Map.groupBy(nodes, describeState)]
    .map(
      ([state, own]) =>
        `${state}: ${shortList(own.map((node) => `${nameOf(node)} since ${formatMs(node.sinceMs)}${whyLeftDown(node)}`))}`,
    )
    .join('; ');

export const whyLeftDown = ({ leftDown }: DownService): string =>
  leftDown === undefined ? '' : ` (not restarted, because ${leftDown})`;

function describeState({ state, refusal }: DownService): string {
  if (state === 'silent' && refusal !== undefined) return 'refusing status checks';
  return state === 'no-primary' ? 'out of service' : 'down';
}

export const nameOf = ({ machine, service }: DownService): string => `${machine}/${service}`;

/** `it was running but did not respond`. */
export function howDown({
  state,
  exitCode,
  notRestarted,
  crashLoop,
  outside,
  refusal,
}: DownService): string {
  switch (state) {
    case 'exited':
      if (crashLoop) return `it kept exiting with code ${exitCode} and being restarted`;
      return notRestarted === undefined
        ? `it had exited with code ${exitCode}`
        : `it was not started after the boot, because ${notRestarted}`;
    case 'silent':
      return refusal === undefined
        ? 'it was running but did not respond'
        : `it was running, but its status check got: ${refusal}`;
    case 'no-primary':
      return `it responded, but ${outside ?? 'no node was primary'}`;
  }
}

/**
 * The machines of a user's deployment that stayed down, and whose data could not be read. The other
 * nodes are what is left of the cluster, so lost writes are counted on those. The run fails anyway.
 */
export function unreadableMachinesIn(history: History): readonly string[] {
  if (history.header.finalRestart !== false) return [];
  const down = stayingDown(history).map(({ machine }) => machine);
  const unread = history.events.of('final-read').filter(({ error }) => error !== undefined);
  return [...new Set(unread.map(({ machine }) => machine))].filter((machine) =>
    down.includes(machine),
  );
}

/** The machines whose data in a system may be left unread: those, and the ones that it has rejected. */
export const excusedMachinesIn = (history: History, system: string): readonly string[] => [
  ...unreadableMachinesIn(history),
  ...rejectedNodesIn(history).flatMap((one) => (one.rejectedBy === system ? one.machine : [])),
];
