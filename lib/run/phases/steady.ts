import type { Clock } from '../../core/async/clock.ts';
import { within } from '../../core/async/within.ts';
import { sum } from '../../core/lists.ts';
import type { KeySetting } from '../../history/format/cluster-events.ts';
import type { CpuUse } from '../../history/format/run-events.ts';
import type { Machine } from '../../model/cluster/machine.ts';
import type { Service } from '../../model/cluster/service.ts';
import { exceptionsOf } from '../../model/scenario/scenario.ts';
import { whyNotPredicted } from '../../model/scenario/versioned.ts';
import { type Baseline, healthyIn, takeBaseline } from './baseline.ts';
import { enterPhase, type PhaseDetails, type RunContext } from './context.ts';
import { withDiskRemedy } from './disk-remedy.ts';
import { unlessRemoved } from './end/down-services.ts';
import type { FormedCluster } from './form.ts';
import { awaitHealthy, type Health, type HealthSources } from './health.ts';
import { type LoadController, startLoadController } from './load/controller.ts';
import { asLoaded } from './load/loads.ts';
import { isIdleAtFirst } from './load/planned-changes.ts';
import { type Observer, startObserver } from './observer.ts';
import { assertDeploymentRuns } from './provision.ts';
import { startSelfMonitor } from './self-monitor.ts';
import { type VirtualIpWatch, watchVirtualIps } from './virtual-ips.ts';

/** The clients and the observers of a cluster. Disposing of it stops them. */
export interface RunningLoad extends HealthSources, AsyncDisposable {
  readonly loadController: LoadController;
  /** The result of the wait for a steady cluster. */
  readonly health: Health;
  readonly baseline: Baseline;
  readonly virtualIps: VirtualIpWatch;
  readonly isIdle?: StartUps['isIdle'];
  readonly isReadyForFaults: boolean;
}

/** The phase `steady`: starts the observers and the load, and waits until the cluster is healthy. */
export async function steady(context: RunContext, formed: FormedCluster): Promise<RunningLoad> {
  const { scenario, idle = [], timing, driver, platform } = context;
  const { clock, timeline, recorder, signal } = context;
  const fencingGap = await formed.cluster.fencingGap?.();
  await using onFailure = new AsyncDisposableStack();
  const observers = formed.systems.map((placed) =>
    onFailure.use(
      startObserver({
        events: formed.events,
        ...asLoaded(placed, [...scenario.workloads, ...idle]),
        clock,
        timeline,
        recorder,
        everyMs: timing.observeEveryMs,
        mayStayUnhealthy: exceptionsOf(scenario),
        roster: formed.roster,
        allMachines: formed.cluster.machines,
      }),
    ),
  );
  const virtualIps = onFailure.use(watchVirtualIps(formed.cluster.machines, context));
  const details = { ...detailsOf(context, formed), ...fencingGap };
  enterPhase(context, 'steady', 'waiting for the cluster to be steady under load', details);
  const loadController = onFailure.use(startLoadController({ clock, timeline, recorder }));
  const later = formed.loads.filter(({ workload }) => isIdleAtFirst(workload, scenario));
  loadController.begin(...formed.loads.filter((load) => !later.includes(load)));
  for (const load of later) loadController.keepIdle(load);
  const { generators } = loadController;
  const { onCpuUse, isStartingUp, isIdle } = watchStartUps(
    formed.cluster.machines,
    observers,
    clock,
  );
  onFailure.use(startSelfMonitor({ platform, timeline, recorder, generators, onCpuUse }));
  const sources = { clock, generators, observers, isStartingUp, signal };
  const { health, baseline } = await awaitSteady(context, formed, sources);
  const isReadyForFaults = health.steady || driver.isInteractive === true;
  if (!isReadyForFaults) await assertDeploymentRuns(formed);
  const cleanUp = onFailure.move();
  return {
    ...sources,
    isIdle,
    virtualIps,
    loadController,
    health,
    baseline,
    isReadyForFaults,
    [Symbol.asyncDispose]: () => cleanUp.disposeAsync(),
  };
}

/** Waits until the cluster is steady, runs its health checks, and records both. */
async function awaitSteady(
  context: RunContext,
  formed: FormedCluster,
  sources: HealthSources,
): Promise<Pick<RunningLoad, 'health' | 'baseline'>> {
  const { timing, driver, timeline, recorder } = context;
  const wait = {
    forMs: timing.steadyMs,
    withinMs: timing.steadyWithinMs,
    onPoll: () => {
      for (const observer of sources.observers) observer.assertReadable?.('early');
    },
    // An interactive cluster is handed over in any case, so the user need not wait longer.
    ...(driver.isInteractive && { atMostMs: timing.steadyWithinMs }),
  };
  let health = await awaitHealthy(sources, wait);
  let baseline: Baseline = { passing: [], required: [], failing: [] };
  let keySettings: KeySetting[] = [];
  if (health.steady) {
    keySettings = await askKeySettings(formed, context.clock);
    baseline = await takeBaseline(context, formed);
    // The checks may have delayed clients.
    health = await awaitHealthy(sources, wait);
  }
  if (!health.steady)
    for (const observer of sources.observers) observer.assertReadable?.('atLimit');
  const failing = baseline.failing.length > 0 && { unhealthy: [...baseline.failing] };
  const passing = health.steady &&
    formed.isUsersDeployment && { healthy: healthyIn(baseline, formed) };
  recorder.record({
    t: timeline.now(),
    type: 'steadiness',
    ...health,
    detail: withDiskRemedy(health.detail, context.scenario.topology),
    ...failing,
    ...passing,
    ...(keySettings.length > 0 && { keySettings }),
  });
  return { health, baseline };
}

/** What the history records about the formed cluster. */
function detailsOf(
  { scenario: { topology } }: RunContext,
  { cluster, systems, settings, setup }: FormedCluster,
): PhaseDetails {
  const notes = systems.flatMap(({ system }) => [
    ...(system.notes?.() ?? []),
    ...[whyNotPredicted(topology, system.name) ?? []].flat(),
  ]);
  notes.push(...(cluster.notes ?? []));
  const { confined = [] } = cluster;
  const own = cluster.machines.flatMap(({ name, ownAddresses }) =>
    ownAddresses === undefined ? [] : [[name, [...ownAddresses]]],
  );
  return {
    addresses: Object.fromEntries(cluster.machines.map(({ name, address }) => [name, address])),
    ...(own.length > 0 && { ownAddresses: Object.fromEntries(own) }),
    ...(settings.length > 0 && { settings: [...settings] }),
    ...(setup.length > 0 && { setup: setup.map((results) => [...results]) }),
    ...(notes.length > 0 && { notes }),
    ...(confined.length > 0 && { confined: [...confined] }),
  };
}

const ANSWERS_WITHIN_MS = 3_000;

/**
 * Asks every node for the settings that usually decide a loss or a recovery. No run's verdict needs them, so a node
 * that refuses or is slow adds none.
 */
async function askKeySettings({ systems }: FormedCluster, clock: Clock): Promise<KeySetting[]> {
  const asked = systems.flatMap(({ system, machines }) =>
    machines.map(async (machine): Promise<KeySetting[]> => {
      if (system.keySettings === undefined) return [];
      const answer = await within(clock, ANSWERS_WITHIN_MS, system.keySettings(machine)).catch(
        () => 'late' as const,
      );
      if (answer === 'late') return [];
      return (['loss', 'recovery'] as const).flatMap((decides) =>
        Object.entries(answer.value[decides])
          .filter(([, value]) => value !== undefined)
          .map(([name, value]) => ({
            system: system.name,
            machine: machine.name,
            decides,
            name,
            value: String(value),
          })),
      );
    }),
  );
  return (await Promise.all(asked)).flat();
}

/** In percent of one CPU. A server that only waits for its peers uses less. */
const WORKING_PERCENT = 5;

/** One sample a second. */
const KEPT_SAMPLES = 600;

interface StartUps {
  readonly onCpuUse: (use: CpuUse) => void;
  readonly isStartingUp: (withinMs: number) => Promise<boolean>;
  /** False if the CPU use is not known. */
  readonly isIdle: (service: Service, forMs: number) => boolean;
}

/**
 * Finds nodes that work on their start. A server accepts no login during a crash recovery or a state
 * transfer, so it cannot report its progress. Its CPU use shows it, or the node that sends it the data.
 */
function watchStartUps(
  machines: readonly Machine[],
  observers: readonly Observer[],
  clock: Pick<Clock, 'now'>,
): StartUps {
  const samples: (CpuUse & { readonly at: number })[] = [];
  const recent = (ms: number): readonly CpuUse[] =>
    samples.filter(({ at }) => clock.now() - at <= ms);
  const isWorking = ({ machine, name }: Service, withinMs: number): boolean => {
    const used = recent(withinMs)
      // The units of a whole machine are measured together.
      .map(({ servicesPercent: of }) => of[`${machine}/${name}`] ?? of[machine] ?? 0);
    return sum(used) > WORKING_PERCENT * used.length;
  };
  return {
    onCpuUse: (use) => {
      if (samples.push({ ...use, at: clock.now() }) > KEPT_SAMPLES) samples.shift();
    },
    isIdle: (service, forMs) => recent(forMs).length > 0 && !isWorking(service, forMs),
    isStartingUp: async (withinMs) => {
      for (const service of machines.flatMap(({ services }) => services)) {
        const latest = observers.find(({ system }) => system === service.system)?.latest;
        if (latest?.get(service.machine)?.reachable !== false) continue;
        const hasDonor = latest.values().some(({ isDonor }) => isDonor);
        if (!hasDonor && !isWorking(service, withinMs)) continue;
        const state = await service.state().catch(unlessRemoved);
        // A crash loop uses the CPU too.
        if (state?.running && (state.lastExit?.number ?? 0) < 2) return true;
      }
      return false;
    },
  };
}
