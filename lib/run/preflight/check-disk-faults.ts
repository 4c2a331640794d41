import { UsageError } from '../../core/errors/errors.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import { faultsAndSteps } from '../../scenario/faults/index.ts';

/**
 * Rejects a disk fault on machines that store no data. The run would pass without testing anything.
 */
export function checkDiskFaults({ schedule, topology }: Scenario): void {
  const problems = schedule.flatMap(({ fault: { kind }, target: { system } }, index) => {
    const hasData = topology.machines
      .filter(({ services }) => services.some((one) => one.system === (system ?? one.system)))
      .some(({ services }) => services.some(({ data }) => data.length > 0));
    if (hasData || faultsAndSteps.find((one) => one.kind === kind)?.needsData !== true) return [];
    return `fault ${index + 1}, ${kind}: expected a machine with data on its disk, found none in ${system ?? topology.name}`;
  });
  if (problems.length === 0) return;
  throw new UsageError(problems.join('\n'), {
    hint: 'For services without data, use cpu-starve, memory-squeeze, degrade or pause.',
  });
}
