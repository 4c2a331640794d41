import type { History } from '../../history/events.ts';
import type { WorkloadFacts } from '../../history/format/header.ts';
import { isStep, isUntargeted } from '../../model/scenario/step.ts';
import { isCached } from '../../model/scenario/workload.ts';
import { affects, heldFaults, presentAt } from './fault-reach.ts';

/** After these faults, no process of their target runs, unless they name one program. */
export const SWITCHES_OFF = [
  'kill',
  'stop',
  'pause',
  'power-cycle',
  'reboot',
  'replace',
  'disk-wipe',
  'file-damage',
];

/**
 * For each workload that was served while all its nodes were off: the reason why the run shows
 * nothing about them.
 */
export function bypassedNodes(history: History): ReadonlyMap<string, string> {
  const checks = history.events.of('end').at(-1)?.nodesOff ?? [];
  return new Map(
    history.header.workloads.flatMap((workload) => {
      const { name, system, settings } = workload;
      // This workload is meant to go around the load balancer.
      if (settings?.['to'] === 'each-backend') return [];
      const atEnd = checks.find((one) => one.workload === name)?.succeeded ?? 0;
      const count = succeededInSchedule(history, workload) + atEnd;
      if (count === 0) return [];
      const operations = count === 1 ? 'an operation' : `${count} operations`;
      const because = `${operations} of ${name} succeeded while every node of ${system} was off, so its client or proxy does not reach this cluster, or answers without it`;
      return [[name, because] as const];
    }),
  );
}

function succeededInSchedule(history: History, workload: WorkloadFacts): number {
  const periods = allOffPeriods(history, workload);
  if (periods.length === 0) return 0;
  let count = 0;
  for (const { f, outcome, invokedAt, settledAt } of history.events.operations(workload.name)) {
    const isWithin = periods.some(({ from, until }) => from < invokedAt && settledAt < until);
    if (outcome === 'ok' && isWithin && !isCached({ f })) count += 1;
  }
  return count;
}

/** The periods in which faults kept every node off. A step ends one, because it may start a node. */
function allOffPeriods(
  history: History,
  { nodes }: WorkloadFacts,
): readonly { readonly from: number; readonly until: number }[] {
  if (nodes === undefined) return [];
  const off = heldFaults(history).filter(
    ({ injection }) => SWITCHES_OFF.includes(injection.fault) && !('program' in injection.settings),
  );
  const steps = history.events
    .of('injection')
    .filter(({ fault }) => isStep(fault) && !isUntargeted(fault));
  return off.flatMap((fault) => {
    const { from } = fault;
    const active = off.filter((one) => one.from <= from && from < one.until);
    if (!presentAt(fault, nodes).every((node) => active.some((one) => affects(one, node))))
      return [];
    const since = Math.min(...active.map(({ injection }) => injection.t));
    const ends = [
      ...active.map(({ until }) => until),
      ...steps.flatMap(({ t }) => (t > since ? t : [])),
    ];
    return { from, until: Math.min(...ends) };
  });
}
