import { sum } from '../../core/lists.ts';
import { formatMs } from '../../core/text/duration.ts';
import type { History } from '../../history/events.ts';
import type { EventOf } from '../../history/history.ts';
import type { Scenario } from '../../model/scenario/scenario.ts';
import { type PlannedTargets, planFaults } from '../../run/phases/chaos/plan-faults.ts';

/**
 * Lists what a replay cannot repeat exactly: everything that depended on the system or on timing,
 * not on the scenario and the seed.
 */
export function inexactIn(history: History, scenario: Scenario): readonly string[] {
  const { events, header } = history;
  const planned = planFaults(scenario, header.seed);
  const ofFaults = planned.flatMap(({ injection, whom }, index) => {
    const injected = events.of('injection').filter((one) => one.index === index);
    if (injected.length === 0) return [`fault ${index + 1} was not injected in the original run`];
    return [
      ...('recoveredWithinMs' in injection.when ? [inexactTime(index, injected, history)] : []),
      ...(injection.event
        ? [`fault ${index + 1} waited for an event: its time depends on the system`]
        : []),
      ...inexactTargets(index, whom, injected),
    ];
  });
  const end = events.of('end').at(-1);
  const clients = sum(header.workloads, ({ lanes: clientCount }) => clientCount);
  return [
    ...ofFaults,
    ...(end?.outcome === 'complete'
      ? []
      : [`the original run did not complete: ${describeEnd(end)}`]),
    `the exact order and timing of the operations of ${clients} clients, relative to each other and to the faults`,
  ];
}

type Injections = readonly EventOf<'injection'>[];

function inexactTime(index: number, [first]: Injections, { events }: History): string {
  const chaos = events.of('phase').find(({ phase }) => phase === 'chaos')?.t ?? 0;
  const time = first === undefined ? '' : `, at ${formatMs(first.t - chaos)}`;
  return `fault ${index + 1} was injected after recovery${time}: the recovery time depends on the system`;
}

function inexactTargets(
  index: number,
  targets: PlannedTargets,
  injected: Injections,
): readonly string[] {
  const met = [...new Set(injected.flatMap(({ machines }) => machines))].join(', ') || 'no machine';
  switch (targets.by) {
    case 'name':
    case 'seed':
      return [];
    case 'role':
      return [
        `fault ${index + 1} hit ${met} because of its role: the system decides which machine has that role`,
      ];
    case 'event':
      return [
        `fault ${index + 1} hit ${met} because of its event: the system decides where it comes first`,
      ];
    case 'members':
      return [`fault ${index + 1} hit ${met}, chosen from the members at that time`];
    case 'seed-and-order':
      return [`fault ${index + 1} hit ${met}, chosen by the seed and the order of the faults`];
  }
}

const describeEnd = (end: EventOf<'end'> | undefined): string =>
  end === undefined ? 'its history is truncated' : (end.error?.message ?? end.outcome);
