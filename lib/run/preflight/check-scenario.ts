import { filesOf, ownFiles } from '../../configuration/files.ts';
import { UsageError } from '../../core/errors/errors.ts';
import { faultsAndSteps } from '../../faults/index.ts';
import { historyOf } from '../../history/event-log.ts';
import type { Assertion } from '../../history/format/assertion.ts';
import type { Header, WorkloadFacts } from '../../history/format/header.ts';
import { OF_PARTS } from '../../history/format/waiver.ts';
import type { HistoryEvent } from '../../history/history.ts';
import { measures } from '../../judge/measures/index.ts';
import type { Measure } from '../../judge/verdict/measure.ts';
import { eventOfWait } from '../../model/scenario/node-event.ts';
import type { Scenario } from '../../model/scenario/scenario.ts';
import type { NodeEvent } from '../../model/scenario/schedule.ts';
import { entryName, isStep } from '../../model/scenario/step.ts';
import type { System } from '../../model/scenario/system.ts';
import { all, describeTarget, type Selection, type Target } from '../../model/scenario/target.ts';
import type { Topology } from '../../model/scenario/topology.ts';
import { checkMeasures } from '../../scenario/files/problems/check-measures.ts';
import { headerOf } from '../../scenario/header.ts';
import { checkSchedule, checkSetup } from '../phases/chaos/check-schedule.ts';
import { machinesOf, possibleTargets } from '../phases/chaos/plan-faults.ts';
import { checkWorkloads, dataModelOf } from '../phases/load/loads.ts';
import { checkLoadChanges } from '../phases/load/planned-changes.ts';
import { checkMembers } from './check-members.ts';
import { checkState } from './check-states.ts';
import { checkDataSize } from './data-size.ts';
import { checkPlaybooks } from './playbooks.ts';
import { checkOperations } from './run-size.ts';

/** Rejects a scenario whose workloads or faults cannot work on its topology. */
export function checkScenario(scenario: Scenario): void {
  checkWorkloads(scenario);
  checkFinalReads(scenario);
  checkSetup(scenario, faultsAndSteps);
  checkSchedule(scenario, faultsAndSteps);
  checkLoadChanges(scenario);
  checkPlaybooks(scenario);
  checkMembers(scenario);
  checkTargets(scenario);
  checkMissedServers(scenario);
  checkOperations(scenario);
  checkDataSize(scenario);
  checkWaivers(scenario);
}

/**
 * Why `blackstart run` refuses a scenario. That includes an assertion that nothing measures. Other
 * commands accept one, because they compare figures or leave workloads out.
 */
export function refusalOf(scenario: Scenario): UsageError | undefined {
  try {
    checkScenario(scenario);
    checkMeasures(scenario);
    return undefined;
  } catch (error) {
    if (error instanceof UsageError) return error;
    throw error;
  }
}

/** Rejects a waiver that cannot cover anything. */
function checkWaivers({ waivers = [], topology, workloads }: Scenario): void {
  const known = [...new Set([...topology.systems, ...workloads].map(({ name }) => name))];
  for (const { measure, on, atMost } of waivers) {
    const refusal = (message: string, hint: string): UsageError =>
      new UsageError(`the waiver of ${measure}: ${message}`, { hint });
    if (!measures.some(({ name }) => name === measure))
      throw refusal(
        'there is no such measure',
        'docs/reference/verdicts.md lists the obligations.',
      );
    if (OF_PARTS.includes(measure)) {
      if ((on === undefined) === (atMost === undefined))
        throw refusal(
          'expected either `on` or `atMost`',
          'Name the service or check as the verdict does, for example `on: db/redundancy`.',
        );
    } else if (on !== undefined && !known.includes(on))
      throw refusal(
        `expected a system or a workload (${known.join(', ')}), found '${on}'`,
        'A waiver for several scenarios names the system.',
      );
  }
}

/** Rejects a fault that may hit only servers that no workload reaches. It would pass any assertion. */
function checkMissedServers(scenario: Scenario): void {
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

/**
 * How many of a fault's possible targets must be without load, so that the fault may miss the load
 * entirely.
 */
function countOf(selection: Selection, possible: number): number {
  switch (selection.select) {
    case 'role':
      return selection.role === 'serving' ? possible : 1;
    case 'event':
      return 1;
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

/**
 * Rejects, before anything starts, assertions that need a final read from a system that does not
 * support one. No run could pass them.
 */
export function checkFinalReads(scenario: Scenario): void {
  const { workloads, topology } = scenario;
  const header = headerOf(scenario, { run: 'plan', seed: 0, startedAt: 0, versions: {} });
  for (const workload of workloads) {
    const { name, system, vocabulary: dataModel } = workload;
    if (dataModelOf(workload, topology.systems).readAll !== undefined) continue;
    const facts = header.workloads.find((one) => one.name === name);
    const measure = facts && measureOfReads(facts, header);
    if (measure === undefined) continue;
    throw new UsageError(
      `${measure.name} of ${name} cannot be measured: it needs a final read of each node, and ${system} has no dataModels.${dataModel}.readAll`,
      {
        hint: `Add readAll to the definition of ${system}, or remove the assertion on ${measure.name} for ${name}.`,
      },
    );
  }
}

/**
 * The first asserted measure that is unknown for a workload without final reads, and known with
 * them.
 */
function measureOfReads(workload: WorkloadFacts, header: Header): Measure | undefined {
  const alone = { ...header, workloads: [workload] };
  const unread = historyOf(alone, [injection]);
  const read = historyOf(alone, [injection, ...emptyReads(workload)]);
  const isUnknown = ({ of }: Measure, history: typeof read) =>
    of(history).some(({ status }) => status === 'unknown');
  return measures.find(
    (measure) =>
      header.expect.some((one) => one.measure === measure.name && isAbout(one, workload)) &&
      isUnknown(measure, unread) &&
      !isUnknown(measure, read),
  );
}

const isAbout = ({ workload, system }: Assertion, { name }: WorkloadFacts): boolean =>
  system === undefined && (workload === undefined || workload === name);

/** Some measures report only on injected faults. */
const injection: HistoryEvent = { t: 0, type: 'injected', index: 0, uncertaintyMs: 0, proofs: [] };

const emptyReads = ({ name, machines = [] }: WorkloadFacts): readonly HistoryEvent[] =>
  (['live', 'restarted'] as const).flatMap((pass) =>
    machines.map((machine) => ({
      t: 0,
      type: 'final-read',
      workload: name,
      machine,
      pass,
      elements: [],
    })),
  );

/** Rejects a target that can never select a machine, and a wait for a role or a state that never comes. */
export function checkTargets({ setup = [], schedule, topology }: Scenario): void {
  const entries = [
    ...setup.map(({ step, target }, index) => ({
      name: `setup step ${index + 1}`,
      fault: step,
      target,
      event: undefined,
    })),
    ...schedule.map(({ fault, target, event }, index) => ({
      name: entryName(fault.kind, index),
      fault,
      event,
      target,
    })),
  ];
  for (const { name, fault, target, event } of entries) {
    const placed = systemsAt(name, target, topology);
    if (fault.kind === 'wait') assertReported(name, eventOfWait(fault.settings), placed);
    if (event === undefined) continue;
    const on = event.on ?? all();
    assertReported(
      name,
      event,
      systemsOf(on, event.on ? systemsAt(name, on, topology) : topology.systems),
    );
  }
}

function assertReported(
  entry: string,
  event: NodeEvent | undefined,
  systems: readonly System[],
): void {
  if (event !== undefined && 'role' in event) assertRole(entry, event.role, systems);
  if (event !== undefined && 'state' in event) checkState(entry, event.state, systems);
}

/** The systems on the machines of a target. Rejects a target that can select none of them. */
function systemsAt(name: string, target: Target, topology: Topology): readonly System[] {
  const machines = possibleTargets(target, topology);
  if (machines.length === 0) {
    const hosts = topology.machines.filter(({ services }) =>
      services.some((one) => one.name === target.service),
    );
    throw new UsageError(`${name}: no machine matches the target ${describeTarget(target)}`, {
      hint:
        hosts.length === 0
          ? `Choose a machine that runs ${target.system}.`
          : `${target.service} runs on ${hosts.map((one) => one.name).join(', ')}.`,
    });
  }
  const services = topology.machines.flatMap((one) =>
    machines.includes(one.name) ? one.services : [],
  );
  const placed = topology.systems.filter((one) =>
    services.some(({ system }) => system === one.name),
  );
  assertRole(name, roleIn(target.selection), systemsOf(target, placed));
  return placed;
}

function roleIn(selection: Selection): string | undefined {
  if (selection.select === 'primaries') return 'primary';
  if (selection.select === 'replicas') return 'replica';
  return selection.select === 'role' ? selection.role : undefined;
}

const systemsOf = ({ system }: Target, placed: readonly System[]): readonly System[] =>
  placed.filter(({ name }) => name === (system ?? name));

function assertRole(entry: string, role: unknown, systems: readonly System[]): void {
  if (role !== 'primary' && role !== 'replica') return;
  if (systems.some(({ roles }) => roles?.includes(role) ?? true)) return;
  const reported = [...new Set(systems.flatMap(({ roles = [] }) => roles))];
  const instead =
    reported.length === 0
      ? 'its nodes report no roles'
      : `its nodes report only ${reported.join(', ')}`;
  throw new UsageError(
    `${entry}: ${systems.map(({ name }) => name).join(' with ')} has no role ${role}; ${instead}`,
    {
      hint: `A target can name a machine, or have one of these roles: ${[...reported, 'serving', 'any'].join(', ')}.`,
    },
  );
}
