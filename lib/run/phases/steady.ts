import type { KeySetting } from '../../core/history/format/cluster-events.ts';
import { exceptionsOf } from '../../core/model/scenario.ts';
import { whyNotPredicted } from '../../core/model/versioned.ts';
import { type Baseline, healthyIn, takeBaseline } from './baseline.ts';
import { enterPhase, type PhaseDetails, type RunContext } from './context.ts';
import { withDiskRemedy } from './disk-remedy.ts';
import type { FormedCluster } from './form.ts';
import { awaitHealthy, type Health, type HealthSources } from './health.ts';
import { askKeySettings } from './key-settings.ts';
import { type LoadController, startLoadController } from './load/controller.ts';
import { asLoaded } from './load/loads.ts';
import { isIdleAtFirst } from './load/planned-changes.ts';
import { startObserver } from './observer.ts';
import { assertDeploymentRuns } from './provision.ts';
import { startSelfMonitor } from './self-monitor.ts';
import { type StartUps, watchStartUps } from './start-ups.ts';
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
  { cluster, settings, setup }: FormedCluster,
): PhaseDetails {
  const notes = topology.systems.flatMap((system) => [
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
