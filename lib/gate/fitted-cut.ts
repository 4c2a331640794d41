import type { Scenario } from '../core/scenario.ts';
import type { FolderOf } from '../predictions/predict-blow.ts';
import { aloneFor, type FittedBlow, LONGEST_MS } from './fitted-blow.ts';
import { predictOrWhyNot } from './predicted-times.ts';

/**
 * A partition that lasts until the baseline has detected it, if the scenario's own partition ends
 * sooner. Only after detection can both sides accept writes. The scenario keeps its run-wide
 * assertions with a limit of 0.
 */
export function fittedCut(scenario: Scenario, folderOf: FolderOf): FittedBlow | undefined {
  const index = scenario.schedule.findIndex(({ fault }) => fault.kind === 'partition');
  const [blow, workload] = [scenario.schedule[index], scenario.workloads[0]];
  if (blow === undefined || workload === undefined) return undefined;
  const found = predictOrWhyNot({ blow, workload, scenario }, folderOf);
  const needsMs = found !== undefined && 'why' in found ? found.else?.maxMs : undefined;
  if (needsMs === undefined || needsMs > LONGEST_MS) return undefined;
  const expect = scenario.expect.filter((one) => one.atMost === 0 && one.blow === undefined);
  return { from: scenario.name, scenario: { ...aloneFor(scenario, index, needsMs), expect } };
}
