import { type History, memoizePerHistory } from '../../history/events.ts';
import type { WorkloadFacts } from '../../history/format/header.ts';
import type { EventOf } from '../../history/history.ts';
import { isStep } from '../../model/scenario/step.ts';
import type { Subject } from './measure.ts';

/** A fault, and the time in which it was certainly in effect. */
export interface HeldFault {
  readonly injection: EventOf<'injection'>;
  /** When its proofs had been collected. */
  readonly from: number;
  /** When its healing began. */
  readonly until: number;
}

/** These are over as soon as they are injected. Their duration is only a wait. */
const MOMENTARY: readonly string[] = ['none', 'crash', 'restart', 'reset-peers'];

/** Whether a kind of fault stays in effect until it is healed. */
export const isHeld = (kind: string): boolean => !isStep(kind) && !MOMENTARY.includes(kind);

/** The proven faults that lasted until they were healed. */
export const heldFaults = memoizePerHistory(({ events }): readonly HeldFault[] =>
  events.of('injection').flatMap((injection) => {
    const own = ({ index, step }: Pick<typeof injection, 'index' | 'step'>) =>
      index === injection.index && step === injection.step;
    const { provenAt: from, proofs = [] } = events.of('injected').find(own) ?? {};
    const until = events.of('healed').find(own)?.orderedAt;
    if (from === undefined || until === undefined || !isHeld(injection.fault)) return [];
    return proofs.every(({ holds }) => holds) ? { injection, from, until } : [];
  }),
);

const machineIn = (path: string): string => path.slice(0, path.indexOf('/'));

/** Whether a fault affects the service `machine/service`. */
export const affects = ({ injection: { machines, services } }: HeldFault, path: string): boolean =>
  services?.includes(path) ?? machines.includes(machineIn(path));

/** Those of these services that were neither held back nor retired when a fault began. */
export const presentAt = (
  { injection: { absent = [] } }: HeldFault,
  paths: readonly string[],
): readonly string[] => paths.filter((path) => !absent.includes(path));

/**
 * The fault of a finding, if its system could have failed over: at least half of its nodes and
 * a proxy were unaffected. Otherwise clients can only wait for the fault to end.
 */
export function failoverFault(
  history: History,
  { nodes, proxies = [] }: WorkloadFacts,
  subject: Pick<Subject, 'faultIndex' | 'step'>,
): HeldFault | undefined {
  if (nodes === undefined) return undefined;
  const all = heldFaults(history);
  const own = all.find(
    ({ injection }) => injection.index === subject.faultIndex && injection.step === subject.step,
  );
  if (own === undefined) return undefined;
  const active = all.filter((one) => one === own || (one.from < own.until && own.from < one.until));
  const left = (paths: readonly string[]): number =>
    presentAt(own, paths).filter((path) => !active.some((one) => affects(one, path))).length;
  const hasProxy = proxies.length === 0 || left(proxies) > 0;
  return hasProxy && 2 * left(nodes) >= presentAt(own, nodes).length ? own : undefined;
}

/** A fault of some nodes, and whether one of them carried the load. */
export interface Aim {
  readonly fault: HeldFault;
  readonly system: string;
  /** The machines of the affected nodes. */
  readonly machines: readonly string[];
  readonly carriedLoad: boolean;
}

/** The faults that test a failover of nodes, if it is known which nodes served before them. */
export const aimsIn = (history: History): readonly Aim[] =>
  failoversIn(history).flatMap(({ busy, ...aim }) =>
    busy ? { ...aim, carriedLoad: aim.machines.some((one) => busy.includes(one)) } : [],
  );

interface Failover extends Omit<Aim, 'carriedLoad'> {
  /** The machines that served before the fault, if that is known. */
  readonly busy: readonly string[] | undefined;
}

/** The faults that test a failover of nodes. */
export function failoversIn(history: History): readonly Failover[] {
  const bySystem = new Map(history.header.workloads.map((one) => [one.system, one]));
  return heldFaults(history).flatMap((fault) =>
    [...bySystem].flatMap(([system, workload]) => {
      const { index, step, serving } = fault.injection;
      const machines = presentAt(fault, workload.nodes ?? [])
        .filter((one) => affects(fault, one))
        .map(machineIn);
      // A fault with `until: written` tests the return of a node, and not a failover.
      if (history.header.schedule[index]?.until === 'written') return [];
      if (machines.length === 0) return [];
      if (
        !failoverFault(history, workload, {
          faultIndex: index,
          ...(step !== undefined && { step }),
        })
      )
        return [];
      return { fault, system, machines, busy: serving?.[system] };
    }),
  );
}

/** One sentence for each fault that hit only nodes without load. */
export const idleTargetsIn = (history: History): readonly string[] =>
  aimsIn(history)
    .filter(({ carriedLoad }) => !carriedLoad)
    .map(describeIdle);

export const describeIdle = ({ fault: { injection }, system, machines }: Aim): string =>
  `fault ${injection.index + 1} shows no failover of ${system}: ${machines.join(', ')} carried no load`;
