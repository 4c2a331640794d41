import { isDeepStrictEqual } from 'node:util';
import { CLIENTS } from '../../../core/cluster/network.ts';
import type { Assertion } from '../../../core/history/format/assertion.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import { at } from '../../../core/model/schedule.ts';
import { all } from '../../../core/model/target.ts';
import { platformPlanOf } from '../../../core/model/topology.ts';
import type { Workload } from '../../../core/model/workload.ts';
import { originOf } from '../../../core/schema/recipe.ts';
import { PROJECT_FILE } from '../../../core/user-files/project-file.ts';
import { longestOutage, nothingLost } from '../../../judge/measures/assertions.ts';
import { deploymentIn } from '../../../platforms/index.ts';
import { refusalOf } from '../../../run/preflight/check-scenario.ts';
import { playbook } from '../../../scenario/faults/steps/playbook.ts';
import { workloads as recipes } from '../../../scenario/workloads/index.ts';
import type { PlannedRollout } from '../plan/plan.ts';
import type { ProjectArms } from './project-arms.ts';
import { optionsOf, type ScenarioArms } from './project-scenarios.ts';

/** A rollout, and the scenario that measures it. */
export interface Rollout {
  readonly planned: PlannedRollout;
  readonly scenario: Scenario;
}

/** Whether a scenario's platform provisions machines, and can do so again while they run. */
export const canRollOut = ({ topology }: Scenario): boolean =>
  platformPlanOf(topology).parts.has.includes('playbook');

/**
 * One rollout for each topology of the baseline. A change does not choose its own test, so the load and
 * the limits are the baseline's. `fileOf` saves a scenario of the candidate, and returns its path.
 */
export function planRollouts(
  { arms, baselines }: Pick<ProjectArms, 'arms' | 'baselines'>,
  fileOf: (candidate: Scenario) => string,
): readonly Rollout[] {
  const sharesTopology = (one: Scenario, other: Scenario): boolean =>
    isDeepStrictEqual(optionsOf(one), optionsOf(other));
  const taken = new Set(arms.map(({ candidate }) => candidate.name));
  return arms
    .filter(({ baseline }) => canRollOut(baseline))
    .filter((one) => one === arms.find(({ baseline }) => sharesTopology(baseline, one.baseline)))
    .map((pair) =>
      rolloutOf(pair, {
        name: takeName('rollout', taken),
        tests: baselines.filter((one) => sharesTopology(one, pair.baseline)),
        revision: fileOf(pair.candidate),
      }),
    );
}

function takeName(wanted: string, taken: Set<string>): string {
  let name = wanted;
  for (let number = 2; taken.has(name); number += 1) name = `${wanted}-${number}`;
  taken.add(name);
  return name;
}

interface RolloutOptions {
  readonly name: string;
  /** The baseline's scenarios on this topology. */
  readonly tests: readonly Scenario[];
  readonly revision: string;
}

/** The longest that a step may take. */
const WITHIN_MS = 3_600_000;

function rolloutOf(pair: ScenarioArms, { name, tests, revision }: RolloutOptions): Rollout {
  const workloads = loadOf(tests);
  const limits = workloads
    .map((one) => ({ workload: one.name, atMostMs: limitOf(one.system, tests) }))
    .filter(({ atMostMs }) => Number.isFinite(atMostMs));
  const { topology, setup, mayStayUnhealthy, timing } = tests[0] ?? pair.baseline;
  const loaded: Scenario = {
    name,
    title: 'The candidate is applied to the running baseline',
    topology,
    workloads,
    ...(setup && { setup }),
    ...(mayStayUnhealthy && { mayStayUnhealthy }),
    ...(timing && { timing }),
    schedule: [],
    expect: [],
  };
  const expect: readonly Assertion[] = [
    // Only some kinds of workload have writes that can be counted.
    ...workloads
      .map((one) => ({ ...nothingLost, workload: one.name }))
      .filter((one) => refusalOf({ ...loaded, expect: [one] }) === undefined),
    // An RTO would count from the start of the playbook, and not from that of the outage.
    ...limits.map(({ workload, atMostMs }) => ({ ...longestOutage.atMost(atMostMs), workload })),
  ];
  const schedule = [at(1_000, playbook({ revision, withinMs: WITHIN_MS }), all())];
  const lacking = lackingMachines(pair);
  const gap = lacking ?? lackingLimits(workloads, tests);
  return {
    planned: { name, limits, canRun: lacking === undefined, ...(gap && { gap }) },
    scenario: { ...loaded, schedule, expect },
  };
}

/** The first workload of each kind on each system. Two scenarios may use one name for different ones. */
function loadOf(tests: readonly Scenario[]): readonly Workload[] {
  const kinds = Map.groupBy(
    tests.flatMap(({ workloads }) => workloads),
    ({ system, vocabulary: dataModel }) => `${system} ${dataModel}`,
  );
  const taken = new Set<string>();
  return [...kinds.values()]
    .flatMap((same) => same.slice(0, 1))
    .map((one) => renamed(one, takeName(one.name, taken)));
}

function renamed(workload: Workload, name: string): Workload {
  const origin = originOf(workload);
  if (name === workload.name || 'because' in origin) return workload;
  const recipe = recipes.find(({ word }) => word === origin.word);
  return recipe?.make({ ...origin.given, name }) ?? workload;
}

/** The smallest limit on the downtime of a system. Infinite if there is none. */
const limitOf = (system: string, tests: readonly Scenario[]): number =>
  Math.min(
    ...tests.flatMap(({ workloads, expect }) =>
      expect
        .filter(({ measure, rate }) => ['rto.all', 'longest-outage'].includes(measure) && !rate)
        .filter(({ workload }) =>
          workloads.some((one) => one.system === system && one.name === (workload ?? one.name)),
        )
        .map(({ atMost }) => atMost),
    ),
  );

/** A task on such a machine would fail here, and not in production. */
function lackingMachines({ baseline, candidate }: ScenarioArms): PlannedRollout['gap'] {
  const addressesIn = ({ topology }: Scenario): readonly string[] =>
    deploymentIn(topology)
      .plan.namespaces.filter(({ machine }) => machine !== CLIENTS)
      .flatMap(({ machine, interfaces }) =>
        interfaces.map((one) => `${machine} at ${one.address}`),
      );
  const before = addressesIn(baseline);
  const added = addressesIn(candidate).filter((one) => !before.includes(one));
  if (added.length === 0) return undefined;
  return {
    because: `the baseline has no machine ${added.join(', ')}`,
    next: 'The gate cannot add a machine to a running cluster, or change its address. Review that part of the change yourself.',
  };
}

function lackingLimits(
  workloads: readonly Workload[],
  tests: readonly Scenario[],
): PlannedRollout['gap'] {
  const open = workloads.find(({ system }) => !Number.isFinite(limitOf(system, tests)));
  return (
    open && {
      because: `the baseline has no limit on the downtime of ${open.system}`,
      next: `Add a limit on rto.all or longest-outage to a scenario in the baseline's ${PROJECT_FILE}.`,
    }
  );
}
