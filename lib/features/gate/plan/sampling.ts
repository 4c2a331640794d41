import { extentOf } from '../../../core/history/fault-extent.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import type { Injection } from '../../../core/model/schedule.ts';
import { isUntargeted } from '../../../core/model/step.ts';
import { describeTarget } from '../../../core/model/target.ts';
import { type DurabilityChange, losesMore, needsPartition } from '../diff/durability-changes.ts';
import { clusterMsOf, expectedMs, sampleMsOf } from './expected-time.ts';
import type { GatePlan, PlannedFault, PlannedScenario } from './plan.ts';
import { type PredictedTime, timeOf } from './predicted-times.ts';
import { canRepeat, comparedTimes, isSoakTest, limitsOf } from './repetition.ts';

/** A scenario with the recovery times that its files predict. */
export interface Predicted extends Pick<PlannedScenario, 'grown'> {
  readonly scenario: Scenario;
  readonly times: readonly PredictedTime[];
}

/**
 * Plans how the scenarios are sampled. Scenarios with a fault that the change puts at risk come
 * first, and then the quickest, so that a bad change fails early.
 */
export function planSampling(
  all: readonly Predicted[],
  durability: readonly DurabilityChange[],
): Pick<GatePlan, 'scenarios' | 'sampling'> {
  const rank = (scenario: PlannedScenario): number => {
    const risks = scenario.faults.map(({ risk }) => risk);
    if (risks.includes('slower')) return -2;
    return risks.includes('loss') ? -1 : expectedMs({ sampling: [scenario] });
  };
  const sampling = all
    .map((one) => planScenario(one, durability.filter(losesMore)))
    .toSorted((one, other) => rank(one) - rank(other));
  return { scenarios: sampling.map(({ name }) => name), sampling };
}

function planScenario(
  { scenario, times, grown = [] }: Predicted,
  losses: readonly DurabilityChange[],
): PlannedScenario {
  const isSoak = isSoakTest(scenario);
  const faults = scenario.schedule.map((injection, index): PlannedFault => {
    const own = times.filter((time) => time.faultIndex === index);
    const mayLose = losses.some((change) => canShow(injection, change));
    const risk = own.some(isLonger) ? 'slower' : mayLose ? 'loss' : undefined;
    return {
      index,
      name: `${injection.fault.kind} ${extentOf({ fault: injection.fault.kind, settings: injection.fault.settings, target: describeTarget(injection.target) }).where}`,
      isCompared:
        !isSoak && limitsOf(scenario, index).some(({ measure }) => comparedTimes.includes(measure)),
      ...(isSoak && { isSoak }),
      ...(risk && { risk }),
      sampleMs: sampleMsOf(scenario, index, own),
    };
  });
  const { name } = scenario;
  return {
    name,
    topology: scenario.topology.name,
    repeats: canRepeat(scenario),
    ...(scenario.schedule.some(({ fault }) => isUntargeted(fault.kind)) && { addsLoad: true }),
    ...(grown.length > 0 && { grown }),
    clusterMs: clusterMsOf(scenario),
    faults,
  };
}

/** Whether the candidate is predicted to take longer, in the best case or in the worst case. */
export function isLonger({ of }: PredictedTime): boolean {
  const [before, after] = [timeOf(of.baseline), timeOf(of.candidate)];
  return (['minMs', 'maxMs'] as const).some((end) => (after?.[end] ?? 0) > (before?.[end] ?? 0));
}

/**
 * Whether this fault can cause the predicted data loss. Other nodes still have what one node loses,
 * so a loss needs a fault of all nodes, or a partition in which both sides accept writes.
 */
function canShow(
  { fault, target: { selection, order } }: Injection,
  change: DurabilityChange,
): boolean {
  if (needsPartition(change)) return fault.kind === 'partition';
  const isAll =
    selection.select === 'all' || (selection.select === 'named' && selection.names.length > 2);
  return isAll && order.order === 'together' && fault.kind !== 'partition';
}
