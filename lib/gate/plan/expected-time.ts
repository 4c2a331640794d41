import { productNamed } from '../../clusters/built-in/index.ts';
import { sum } from '../../core/lists.ts';
import type { UsualTimes } from '../../model/product/product.ts';
import { type Scenario, timingOf } from '../../model/scenario/scenario.ts';
import { repeatedMs } from '../../model/scenario/schedule.ts';
import { healthyForMs } from '../../run/phases/health.ts';
import {
  type GatePlan,
  MIN_SAMPLES,
  minSamplesOf,
  needsProof,
  type PlannedFault,
  type PlannedScenario,
} from './plan.ts';
import { type PredictedTime, timeOf } from './predicted-times.ts';

/** Defaults for a product that does not define its own times. */
const USUAL: UsualTimes = { cluster: 30_000, rejoin: 4_000 };

/** The typical wait for the targeted phase of a timer. */
const AIM_MS = 1_000;

/** The typical time of a failover that no file predicts. */
const FAILOVER_MS = 8_000;

/** The typical time to write one MiB, and to check it on three nodes. */
const MS_PER_MIB = 300;

/** The typical time of a release, and of the power cut after it. */
const REHEARSED_MS = 15_000;

/** The expected time of a pass on an idle host with fast cores, in ms. */
export function expectedMs({
  sampling,
  rehearsals = [],
  expectedPairs = 1,
  provisioningMs = 0,
}: Pick<GatePlan, 'sampling' | 'rehearsals' | 'expectedPairs' | 'provisioningMs'>): number {
  const timesOf = (some: readonly PlannedScenario[]): readonly number[] =>
    some.map((scenario) => scenarioMs(scenario, usualPairs));
  const alone = timesOf(sampling.filter(({ addsLoad }) => addsLoad));
  const shared = timesOf(sampling.filter(({ addsLoad }) => !addsLoad));
  const rehearsalsMs = rehearsals.map(
    () => Math.min(...sampling.map(({ clusterMs }) => clusterMs)) + REHEARSED_MS,
  );
  return Math.round(
    sum([provisioningMs, ...rehearsalsMs, ...alone]) +
      Math.max(sum(shared) / expectedPairs, ...shared),
  );
}

/**
 * The expected number of pairs. Because of noise, a compared time often needs one more than the
 * minimum.
 */
const usualPairs = (fault: PlannedFault): number => minSamplesOf(fault) + Number(needsProof(fault));

/** The time that the given number of pairs of each fault takes, including their clusters. */
export function scenarioMs(
  { repeats, clusterMs, faults }: PlannedScenario,
  pairsOf: (fault: PlannedFault) => number,
): number {
  const most = faults.length > 0 ? Math.max(...faults.map(pairsOf)) : MIN_SAMPLES;
  if (!repeats) return most * (clusterMs + sum(faults.map(({ sampleMs }) => sampleMs)));
  return clusterMs + sum(faults.map((fault) => pairsOf(fault) * fault.sampleMs));
}

export const clusterMsOf = (scenario: Scenario): number =>
  Math.max(...usualTimesOf(scenario).map(({ cluster }) => cluster)) +
  MS_PER_MIB * sum(scenario.topology.systems, ({ preloadMiB = 0 }) => preloadMiB) +
  (scenario.timing?.watchMs ?? 0);

/** From one injection to the next: the fault, the return of the node, and the wait for a stable cluster. */
export function sampleMsOf(
  scenario: Scenario,
  index: number,
  times: readonly PredictedTime[],
): number {
  const stableMs = healthyForMs(timingOf(scenario));
  const { fault, until, repeat } = scenario.schedule[index] ?? {};
  if (fault?.kind === 'write') return Number(fault.settings['mib']) * MS_PER_MIB;
  const lastsMs = until === 'written' ? 0 : (fault?.lastsMs ?? 0);
  const predicted = times.flatMap(({ of }) => timeOf(of.baseline) ?? []);
  const middles = predicted.map(({ minMs, maxMs }) => (minMs + maxMs) / 2);
  const failoverMs = middles.length > 0 ? Math.max(...middles) : FAILOVER_MS;
  const heldMs = until === 'served' ? Math.min(lastsMs, failoverMs + stableMs) : lastsMs;
  const rejoinMs = Math.max(...usualTimesOf(scenario).map(({ rejoin }) => rejoin));
  return Math.round(AIM_MS + repeatedMs(heldMs, repeat) + rejoinMs + stableMs);
}

/** A topology of several systems, such as the control plane, may state times of its own. */
function usualTimesOf({ topology }: Scenario): readonly UsualTimes[] {
  const own = productNamed(topology.name)?.usualMs;
  const ofSystems = topology.systems.flatMap(({ name }) => productNamed(name)?.usualMs ?? []);
  if (own !== undefined) return [own];
  return ofSystems.length > 0 ? ofSystems : [USUAL];
}
