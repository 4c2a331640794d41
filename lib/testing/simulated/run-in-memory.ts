import type { Clock } from '../../core/async/clock.ts';
import { type Progress, silent } from '../../core/async/progress.ts';
import { seconds } from '../../core/text/duration.ts';
import { faultsAndSteps } from '../../faults/index.ts';
import { kill } from '../../faults/process/kill.ts';
import { historyOf } from '../../history/event-log.ts';
import type { History } from '../../history/events.ts';
import type { Assertion } from '../../history/format/assertion.ts';
import type { Header } from '../../history/format/header.ts';
import type { HistoryEvent, Recorder } from '../../history/history.ts';
import {
  noPhantoms,
  nothingDiverged,
  nothingLost,
  rto,
  twoPrimaries,
} from '../../judge/measures/assertions.ts';
import { measures } from '../../judge/measures/index.ts';
import { judge } from '../../judge/verdict/judge.ts';
import type { Verdict } from '../../judge/verdict/verdict.ts';
import type { Machine } from '../../model/cluster/machine.ts';
import { CLIENTS } from '../../model/cluster/network.ts';
import { allParts } from '../../model/cluster/parts.ts';
import type { PlatformPlan } from '../../model/cluster/platform-plan.ts';
import type { PlaybookRequest, PlaybookResult } from '../../model/cluster/playbook.ts';
import type { Revisions } from '../../model/cluster/revision.ts';
import type { SystemTimer } from '../../model/product/periodic-timer.ts';
import type { RecoveryPath } from '../../model/product/recovery.ts';
import { type Journal, noJournal } from '../../model/scenario/journal.ts';
import type { Cluster, Platform } from '../../model/scenario/platform.ts';
import type { Scenario, Timing } from '../../model/scenario/scenario.ts';
import { at, type Injection } from '../../model/scenario/schedule.ts';
import type { System } from '../../model/scenario/system.ts';
import { role } from '../../model/scenario/target.ts';
import type { AskSettings } from '../../run/phases/context.ts';
import type { ChaosDriver } from '../../run/phases/driver.ts';
import { runPhases } from '../../run/phases/run-phases.ts';
import { headerOf } from '../../scenario/header.ts';
import { set } from '../../workloads/set.ts';
import type { DefectName } from './narrow-defects.ts';
import { RecoveringCluster } from './recovering-cluster.ts';
import { healthySettings, ToyCluster, type ToySettings } from './toy-cluster.ts';
import { deployedPlatform, deployedTopology, type ToyDeployment } from './toy-deployment.ts';
import { toyMachine } from './toy-machine.ts';
import { ToyNetwork } from './toy-network.ts';
import { toyTopology } from './toy-system.ts';
import { virtualClock } from './virtual-clock.ts';

export interface MemoryRunOptions {
  readonly dials?: Partial<ToySettings>;
  /** Runs the cluster that recovers in stages, with this defect. It has no dials. */
  readonly defect?: DefectName | 'none';
  /** Runs the toy cluster as a user's deployment, as Compose and Ansible do. */
  readonly deployment?: ToyDeployment;
  readonly setup?: Scenario['setup'];
  readonly workloads?: Scenario['workloads'];
  readonly schedule?: readonly Injection[];
  readonly expect?: readonly Assertion[];
  readonly waivers?: Scenario['waivers'];
  readonly mayStayUnhealthy?: readonly string[];
  readonly seed?: number;
  readonly timing?: Partial<Timing> | undefined;
  readonly progress?: Progress;
  readonly journal?: Journal;
  readonly playbook?: ToyPlaybook;
  readonly revisions?: Revisions;
  readonly askSettings?: AskSettings;
  readonly fencing?: System['fencing'];
  readonly fencingGap?: ToyPlatformOptions['fencingGap'];
  readonly assertSupported?: () => Promise<void>;
  /** Replaces that of the topology. */
  readonly plan?: PlatformPlan;
  /** Changes the toy system. */
  readonly system?: (toy: System, clock: Clock) => System;
  readonly paths?: readonly RecoveryPath[];
  readonly recordsRenames?: boolean | undefined;
  readonly timers?: readonly SystemTimer[];
  /** Turns the toy scenario into a run that chooses its own faults. */
  readonly sampler?: (scenario: Scenario) => {
    readonly scenario: Scenario;
    readonly watch: (header: Header) => Recorder;
    readonly driver: ChaosDriver;
  };
}

const WITH_PLAYBOOKS: PlatformPlan = {
  name: 'toy',
  parts: { has: [...allParts, 'playbook', 'apply'] },
};

const NODES = ['toy-1', 'toy-2', 'toy-3'];
const electionLimit = seconds(2);
const plainAssertions = [
  rto.any.atMost(electionLimit),
  rto.all.atMost(electionLimit),
  rto.redundancy.atMost(seconds(8)),
  nothingLost,
  noPhantoms,
  nothingDiverged,
  twoPrimaries.never,
];

/** The whole pipeline, from scenario to verdict, on a toy cluster in virtual time. */
export async function runInMemory({
  dials = {},
  defect,
  deployment,
  setup = [],
  workloads = [set({ on: 'toy', readEvery: 99 })],
  schedule = [at(seconds(1), kill({ downFor: seconds(5) }), role('primary'))],
  expect = defect ? [nothingLost] : plainAssertions,
  waivers,
  mayStayUnhealthy,
  seed = 1,
  timing = {},
  progress = silent,
  journal,
  playbook,
  revisions,
  askSettings,
  fencing,
  fencingGap,
  assertSupported,
  plan,
  system = (toy) => toy,
  paths,
  timers,
  recordsRenames,
  sampler,
}: MemoryRunOptions = {}): Promise<{ readonly history: History; readonly verdict: Verdict }> {
  const clock = virtualClock();
  const recovering = defect && new RecoveringCluster(NODES, clock, { defect, seed });
  const cluster = recovering ?? new ToyCluster(NODES, clock, { ...healthySettings, ...dials });
  const platform = toyPlatform({
    cluster,
    clock,
    playbook,
    fencingGap,
    assertSupported,
    ...(journal === undefined ? {} : { journal }),
  });
  const topology = deployment
    ? deployedTopology(toyTopology(cluster), deployment)
    : toyTopology(cluster);
  const systems = topology.systems.map((toy) => ({
    ...system(recovering?.systemOf(toy) ?? toy, clock),
    ...(fencing && { fencing }),
  }));
  const planned: Scenario = {
    name: 'toy-kill',
    title: 'A toy cluster loses a node',
    topology: {
      ...topology,
      systems,
      ...(revisions && { revisions }),
      ...(plan && { platform: plan }),
      ...(playbook && { platform: { ...topology.platform, ...WITH_PLAYBOOKS } }),
    },
    workloads,
    setup,
    schedule,
    expect,
    ...(waivers && { waivers }),
    ...(mayStayUnhealthy && { mayStayUnhealthy }),
    timing,
  };
  const { scenario = planned, watch, driver } = sampler?.(planned) ?? {};
  const { versions } = platform;
  const header = headerOf(scenario, { run: 'memory', seed, startedAt: 0, versions });
  const events: HistoryEvent[] = [];
  const watcher = watch?.(header);
  const recorder: Recorder = {
    record: (event) => {
      events.push(event);
      watcher?.record(event);
    },
  };
  await clock.run(() =>
    runPhases(scenario, {
      run: 'memory',
      seed,
      platform: deployment ? deployedPlatform(platform, deployment) : platform,
      recorder,
      askSettings,
      paths,
      timers,
      recordsRenames,
      driver,
      faults: faultsAndSteps,
      progress,
    }),
  );
  const history = historyOf(header, events);
  return {
    history,
    verdict: judge({ history, measures }),
  };
}

/** What a playbook does with the toy's machines. */
export type ToyPlaybook = (
  request: PlaybookRequest,
  on: { readonly machines: readonly Machine[]; readonly clock: Clock },
) => Promise<PlaybookResult>;

interface ToyPlatformOptions extends Pick<Cluster, 'fencingGap' | 'assertSupported'> {
  readonly cluster: ToyCluster;
  readonly clock: Clock;
  readonly journal?: Journal;
  readonly playbook?: ToyPlaybook | undefined;
}

/** A platform without Docker: simulated machines around a toy cluster. */
export function toyPlatform({
  cluster,
  clock,
  journal = noJournal,
  playbook,
  fencingGap,
  assertSupported,
}: ToyPlatformOptions): Platform {
  const air = new ToyNetwork(clock);
  const { faults } = cluster.dials;
  const machines = cluster.nodes.map((node) => toyMachine({ node, cluster, clock, air, faults }));
  return {
    clock,
    versions: { platform: 'memory' },
    vitals: () => ({
      loopDelayMaxMs: 0,
      cpuStealPercent: null,
      cpuPressurePercent: null,
      computedMs: null,
      waitedMs: null,
      cpuUse: null,
    }),
    diagnose: async () => undefined,
    provision: async (_, { onLog, files }) => {
      cluster.onFile = ({ name }, change, path) =>
        files?.onFile({ machine: name, service: 'toyd', change, path });
      cluster.onLog = ({ name }, line) => onLog({ machine: name, service: 'toyd', line });
      return {
        machines,
        clients: air.observerOf(CLIENTS),
        journal,
        fencingGap,
        assertSupported,
        playbook: playbook && ((request) => playbook(request, { machines, clock })),
        [Symbol.asyncDispose]: async () => undefined,
      };
    },
  };
}
