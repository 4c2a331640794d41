import type { FolderOf } from '../../../configuration/predict/predict-fault.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import { type AddedFault, MAX_LIMIT_MS, singleFaultScenario } from './added-fault.ts';
import { predictOrWhyNot } from './predicted-times.ts';

/**
 * A partition that lasts until the baseline has detected it, if the scenario's own partition ends
 * sooner. Only after detection can both sides accept writes. The scenario keeps its run-wide
 * assertions with a limit of 0.
 */
export function addedPartition(scenario: Scenario, folderOf: FolderOf): AddedFault | undefined {
  const index = scenario.schedule.findIndex(({ fault }) => fault.kind === 'partition');
  const [injection, workload] = [scenario.schedule[index], scenario.workloads[0]];
  if (injection === undefined || workload === undefined) return undefined;
  const found = predictOrWhyNot({ blow: injection, workload, scenario }, folderOf);
  const needsMs = found !== undefined && 'why' in found ? found.else?.maxMs : undefined;
  if (needsMs === undefined || needsMs > MAX_LIMIT_MS) return undefined;
  const expect = scenario.expect.filter((one) => one.atMost === 0 && one.blow === undefined);
  return {
    from: scenario.name,
    scenario: { ...singleFaultScenario(scenario, index, needsMs), expect },
  };
}
