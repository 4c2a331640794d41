import { filesOf, ownFiles } from '../../configuration/files.ts';
import { UsageError } from '../../core/errors/errors.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import { isStep } from '../../core/model/step.ts';
import type { Selection } from '../../core/model/target.ts';
import { machinesOf, possibleTargets } from '../phases/chaos/plan-faults.ts';
import { dataModelOf } from '../phases/load/data-model.ts';

/** Rejects a fault that may hit only servers that no workload reaches. It would pass any assertion. */
export function checkMissedServers(scenario: Scenario): void {
  const { workloads, schedule, topology } = scenario;
  const missed = workloads.map((workload) =>
    dataModelOf(workload, topology.systems).misses?.({
      settings: workload.settings ?? {},
      machines: machinesOf(topology, workload.system),
      files: filesOf(ownFiles(scenario), workload.system),
    }),
  );
  const [first] = missed;
  if (first === undefined) return;
  for (const [index, { fault, target }] of schedule.entries()) {
    if (fault.kind === 'none' || isStep(fault.kind)) continue;
    const possible = possibleTargets(target, topology);
    const idle = possible.filter((name) => missed.every((one) => one?.machines.includes(name)));
    if (idle.length === 0 || idle.length < countOf(target.selection, possible.length)) continue;
    throw new UsageError(
      `fault ${index + 1} may have no effect on clients, because the load can miss ${idle.join(' and ')}: ${first.because}`,
      { hint: first.hint },
    );
  }
}

/** How many of its possible targets must be without load for a fault to miss the load. */
function countOf(selection: Selection, possible: number): number {
  switch (selection.select) {
    case 'role':
      return selection.role === 'serving' ? possible : 1;
    case 'some':
      return selection.count;
    case 'minority':
      return Math.ceil(possible / 2) - 1;
    case 'majority':
      return Math.floor(possible / 2) + 1;
    default:
      return possible;
  }
}
