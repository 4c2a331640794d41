import type { Configs } from '../clusters/config-files/with-config.ts';
import { shellQuote } from '../core/text/shell-quote.ts';
import { type Header, HISTORY_VERSION, type WorkloadFacts } from '../history/format/header.ts';
import { describeNodeEvent, EVENT_WITHIN_MS } from '../model/scenario/node-event.ts';
import { defaultTiming, exceptionsOf, type Scenario } from '../model/scenario/scenario.ts';
import type { Injection } from '../model/scenario/schedule.ts';
import { recordedSettings, shownSettings } from '../model/scenario/step.ts';
import type { DataModel, SystemParts } from '../model/scenario/system.ts';
import { describeTarget } from '../model/scenario/target.ts';
import type { Topology } from '../model/scenario/topology.ts';
import { partsOf } from '../model/scenario/topology.ts';
import { probeIntervalMs, type Workload } from '../model/scenario/workload.ts';

export interface HeaderOptions {
  readonly run: string;
  readonly seed: number;
  /** Wall-clock time, ms since the Unix epoch. */
  readonly startedAt: number;
  readonly versions: Readonly<Record<string, string>>;
  readonly commit?: Header['commit'];
  /** The configuration lines of each system. */
  readonly configuration?: Header['configuration'];
  readonly ownSettings?: Header['ownSettings'];
  readonly predicted?: Header['predicted'];
  /** The folder that the scenario came from, unless it is from the bundled suites. */
  readonly suites?: string | undefined;
  /** Folders of configuration files by system, on top of those that the scenario names. */
  readonly config?: Configs;
  /** The profile that replaced the scenario's own. */
  readonly profile?: string | undefined;
  /** Further options of the command that repeats the run. */
  readonly moreFlags?: readonly string[];
  /** The replay command, if running the scenario would not repeat the run. */
  readonly replay?: string | undefined;
}

/**
 * The first line of a history. It describes the scenario as plain data, so that a reader needs no
 * code.
 */
export function headerOf(scenario: Scenario, options: HeaderOptions): Header {
  const { run, seed, startedAt, versions, suites, config = {}, profile } = options;
  const { configuration, ownSettings = [], predicted = [] } = options;
  const { name, title, topology, workloads, setup = [], schedule, expect, timing, file } = scenario;
  const notApplicable = workloads.flatMap((workload) => notApplicableTo(workload, topology));
  const caches = topology.systems.filter(({ isCache }) => isCache).map((one) => one.name);
  const { waivers = [] } = scenario;
  const { operatorStarts = [] } = topology.platform ?? {};
  const mayStayUnhealthy = exceptionsOf(scenario);
  return {
    type: 'header',
    format: 'blackstart-history',
    version: HISTORY_VERSION,
    run,
    scenario: name,
    title,
    seed,
    ...(options.commit !== undefined && { commit: options.commit }),
    startedAt: new Date(startedAt).toISOString(),
    topology: {
      name: topology.name,
      settings: { ...topology.settings },
      machines: topology.machines.map((machine) => machine.name),
      ...(topology.systems.length > 1 && { services: servicesBySystem(topology) }),
    },
    workloads: workloads.map((workload) => factsOf(workload, topology)),
    ...(setup.length > 0 && {
      setup: setup.map(({ step, target }) => ({
        fault: step.kind,
        settings: shownSettings(step),
        target: describeTarget(target),
      })),
    }),
    schedule: schedule.map(plannedFault),
    stabilityMs: timing?.stabilityMs ?? defaultTiming.stabilityMs,
    observeEveryMs: timing?.observeEveryMs ?? defaultTiming.observeEveryMs,
    expect: [...expect],
    ...(caches.length > 0 && { caches }),
    ...(waivers.length > 0 && { waivers: [...waivers] }),
    ...(operatorStarts.length > 0 && { operatorStarts: [...operatorStarts] }),
    ...(mayStayUnhealthy.length > 0 && { mayStayUnhealthy }),
    ...(notApplicable.length === 0 ? {} : { notApplicable }),
    ...(topology.platform?.startsServices && { finalRestart: false as const }),
    replay:
      options.replay ??
      [
        `blackstart run ${shellQuote(file ?? name)} --seed ${seed}`,
        ...(suites === undefined || file !== undefined ? [] : [`--suites ${shellQuote(suites)}`]),
        ...(profile === undefined ? [] : [`--profile ${shellQuote(profile)}`]),
        ...(options.moreFlags ?? []),
        ...Object.entries(config).map(
          ([system, folder]) => `--config ${shellQuote(`${system}=${folder}`)}`,
        ),
      ].join(' '),
    versions: { ...versions },
    ...(configuration === undefined ? {} : { configuration }),
    ...(ownSettings.length === 0 ? {} : { ownSettings }),
    ...(predicted.length === 0 ? {} : { predicted }),
  };
}

const servicesBySystem = ({ systems, machines }: Topology): Record<string, string[]> =>
  Object.fromEntries(
    systems.map(({ name }) => [
      name,
      machines.flatMap((machine) =>
        machine.services
          .filter(({ system }) => system === name)
          .map((service) => `${machine.name}/${service.name}`),
      ),
    ]),
  );

function notApplicableTo(
  { name: workload, system, vocabulary: dataModel }: Workload,
  { systems }: Topology,
): NonNullable<Header['notApplicable']> {
  const own = systems.find(({ name }) => name === system)?.dataModels[dataModel];
  return Object.entries(own?.notApplicable ?? {}).map(([measure, because]) => ({
    workload,
    measure,
    because,
  }));
}

/** Describes a workload for the measures. */
export const factsOf = (workload: Workload, topology: Topology): WorkloadFacts => ({
  name: workload.name,
  system: workload.system,
  vocabulary: workload.vocabulary,
  ...(workload.settings === undefined ? {} : { settings: { ...workload.settings } }),
  machines: topology.machines
    .filter(({ services }) => services.some(({ system }) => system === workload.system))
    .map(({ name }) => name)
    .filter(keepsOf(workload, topology.systems)),
  ...partsFacts(partsOf(topology, workload.system)),
  lanes: workload.lanes,
  intervalMs: probeIntervalMs(workload),
  ...(workload.closedLoop && { closedLoop: true }),
  deadlineMs: workload.deadlineMs,
});

function partsFacts(parts: SystemParts | undefined): Partial<WorkloadFacts> {
  if (parts === undefined) return {};
  const { nodes, proxies = [], areAlike } = parts;
  return {
    nodes: [...nodes],
    ...(proxies.length > 0 && { proxies: [...proxies] }),
    ...(areAlike && { nodesAreAlike: true }),
  };
}

const keepsOf = (
  { system, vocabulary: dataModel }: Workload,
  systems: Topology['systems'],
): NonNullable<DataModel['keeps']> =>
  systems.find(({ name }) => name === system)?.dataModels[dataModel]?.keeps ?? (() => true);

/** A scheduled fault in the format of a history. */
export const plannedFault = ({
  when,
  jitterMs,
  tick,
  event,
  until,
  repeat,
  fault,
  target,
}: Injection): PlannedFault => ({
  ...when,
  jitterMs,
  ...(tick && { tick }),
  ...(event && {
    event: {
      what: describeNodeEvent(event),
      withinMs: event.withinMs ?? EVENT_WITHIN_MS,
      afterMs: event.afterMs ?? 0,
    },
  }),
  fault: fault.kind,
  settings: recordedSettings(fault),
  lastsMs: fault.lastsMs,
  ...(until && { until }),
  ...(repeat && { repeat }),
  target: describeTarget(target),
});

type PlannedFault = Header['schedule'][number];
