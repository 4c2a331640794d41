import { allAfterSettled } from '../../core/async/all-after-settled.ts';
import type { Progress } from '../../core/async/progress.ts';
import { seededRandom } from '../../core/async/random.ts';
import { UndoStack } from '../../core/async/undo.ts';
import type { Capability } from '../../core/cluster/capability.ts';
import { assertNoneExited } from '../../core/cluster/service-startup.ts';
import { codeOf, HarnessError, messageOf } from '../../core/errors/errors.ts';
import type { EffectiveSettings } from '../../core/history/format/run-events.ts';
import type { EventOf, Phase, Recorder } from '../../core/history/history.ts';
import { startTimeline, type Timeline } from '../../core/history/timeline.ts';
import type { AnyFault } from '../../core/model/fault.ts';
import type { LogLine, Platform } from '../../core/model/platform.ts';
import { type Scenario, timingOf } from '../../core/model/scenario.ts';
import type { Injection } from '../../core/model/schedule.ts';
import { platformPlanOf, usersSystem } from '../../core/model/topology.ts';
import { whyNotPredicted } from '../../core/model/versioned.ts';
import type { Workload } from '../../core/model/workload.ts';
import type { SystemTimer } from '../../core/product/periodic-timer.ts';
import { phaseMarkersIn, type RecoveryPath } from '../../core/product/recovery.ts';
import { capabilitiesFor, checkSchedule, checkSetup } from './chaos/check-schedule.ts';
import { runSchedule } from './chaos/run-schedule.ts';
import { runSetup } from './chaos/run-setup.ts';
import { crashLoopsAmong } from './crash-loops.ts';
import { downAmong, runningServicesOf, untilStarted } from './down-services.ts';
import { readEveryNode, repairSystems, restartEverything, startDownServices } from './final.ts';
import { awaitHealthy, healthyForMs, steadyAtMostMs } from './health.ts';
import { startLoadController } from './load/controller.ts';
import { asLoaded, loadsOf, type PlacedSystem } from './load/loads.ts';
import { loadWithNodesOff } from './load/nodes-off.ts';
import { createLoadPreparer } from './load/prepare.ts';
import { servingBefore } from './load/serving.ts';
import { startObserver } from './observer.ts';
import { startSelfMonitor } from './self-monitor.ts';
import type { Injector, InteractiveDriver } from './stage.ts';
import { inStartOrder } from './start-order.ts';

export interface RunPhasesOptions {
  readonly run: string;
  readonly seed: number;
  readonly platform: Platform;
  readonly faults: readonly AnyFault[];
  readonly recorder: Recorder;
  readonly progress: Progress;
  readonly signal?: AbortSignal | undefined;
  /**
   * Replaces the scenario's schedule with faults that are requested while the cluster is running.
   */
  readonly act?: InteractiveDriver | undefined;
  /** Also replaces the schedule: chooses the faults for a steady cluster. */
  readonly inject?: Injector | undefined;
  /** The capabilities that machines must have. By default, those that the schedule needs. */
  readonly needs?: ReadonlySet<Capability> | undefined;
  /**
   * Workloads that are prepared but start only on request. Some systems have full redundancy only
   * after that preparation.
   */
  readonly idle?: readonly Workload[] | undefined;
  /**
   * Queries the settings in effect, after all systems have formed and before the load starts. Never
   * rejects.
   */
  readonly askSettings?: AskSettings | undefined;
  /** The recovery paths of the topology's products. Log lines that end their phases are marked. */
  readonly paths?: readonly RecoveryPath[] | undefined;
  /** The timers that scheduled faults wait for. */
  readonly timers?: readonly SystemTimer[] | undefined;
}

export type AskSettings = (
  systems: readonly PlacedSystem[],
) => Promise<readonly EffectiveSettings[]>;

/**
 * Runs the six phases of a scenario (form, steady, chaos, heal, settle, final) and records the
 * events. On a harness failure or an abort, it undoes everything, records the end, and rejects with
 * the error or the signal's reason.
 */
export async function runPhases(scenario: Scenario, options: RunPhasesOptions): Promise<void> {
  const timeline = startTimeline(options.platform.clock);
  options.platform.vitals();
  try {
    const { down = [], nodesOff = [] } = await sixPhases(scenario, timeline, options);
    const details = { ...(down.length > 0 && { down }), ...(nodesOff.length > 0 && { nodesOff }) };
    options.recorder.record({ t: timeline.now(), type: 'end', outcome: 'complete', ...details });
  } catch (thrown) {
    const outcome = options.signal?.aborted === true ? 'interrupted' : 'error';
    const ailment = outcome === 'error' ? await options.platform.diagnose() : undefined;
    const error = describe(ailment ?? thrown);
    if (outcome === 'error') {
      // Sampling starts with the load, so only this sample can show that the host was too slow for
      // the cluster to form.
      const vitals = options.platform.vitals();
      options.recorder.record({ t: timeline.now(), type: 'harness', latenessMaxMs: 0, ...vitals });
    }
    options.recorder.record({ t: timeline.now(), type: 'end', outcome, error });
    throw thrown;
  }
}

/** Resolves to the results that the end of the history records. */
async function sixPhases(
  scenario: Scenario,
  timeline: Timeline,
  {
    run,
    seed,
    platform,
    faults,
    recorder,
    progress,
    signal,
    act,
    inject,
    needs,
    idle = [],
    askSettings = async () => [],
    paths = [],
    timers,
  }: RunPhasesOptions,
): Promise<Pick<EventOf<'end'>, 'down' | 'nodesOff'>> {
  const { clock } = platform;
  const { topology, workloads } = scenario;
  const { startsServices } = platformPlanOf(topology);
  const timing = timingOf(scenario);
  const forMs = healthyForMs(timing);
  const enter = (phase: Phase, activity: string, details: PhaseDetails = {}): void => {
    signal?.throwIfAborted();
    recorder.record({ t: timeline.now(), type: 'phase', phase, ...details });
    progress(activity);
  };

  const checked = checkSchedule(scenario, faults);
  enter('form', `starting the ${topology.name} cluster`);
  await using cleanUp = new AsyncDisposableStack();
  let isMeasuring = true;
  const onLog = (log: LogLine): void => {
    if (!isMeasuring) return;
    const signs = phaseMarkersIn(log.line, paths);
    recorder.record({ t: timeline.now(), type: 'log', ...log, ...(signs.length > 0 && { signs }) });
  };
  const cluster = cleanUp.use(
    await platform.provision(topology, {
      run,
      progress,
      signal,
      onLog,
      needs: needs ?? capabilitiesFor(scenario, faults),
    }),
  );
  const fencing = cleanUp.use(
    topology.systems
      .find((system) => system.fencing !== undefined)
      ?.fencing?.({ clock, timeline, recorder, progress, ...cluster }),
  );
  const { machines } = fencing ?? cluster;
  // A cluster that is not being measured must not take CPU from one that is.
  const giveWay = async (): Promise<void> => {
    if ((await cluster.hasNeighbours?.()) !== true) return;
    await allAfterSettled(machines.map(async (machine) => machine.giveWay?.(true)));
  };
  await giveWay();
  const undo = new UndoStack();
  cleanUp.defer(() => undo.unwind());
  const { systems, loads } = loadsOf(workloads, topology.systems, machines);
  const assertProjectRuns = (): Promise<void> =>
    assertNoneExited(startsServices ? machines.flatMap(({ services }) => services) : []);
  const form = () =>
    inStartOrder(systems, ({ system, machines: placed }, failing) =>
      system.form(placed, {
        clock,
        progress,
        isHostBusy: platform.isBusy,
        signal: AbortSignal.any([failing, ...(signal === undefined ? [] : [signal])]),
      }),
    ).catch(async (error: unknown) => {
      if (codeOf(error) === 'TIMEOUT') await assertProjectRuns();
      throw error;
    });
  const steps = checkSetup(scenario, faults);
  // The steps may be what forms a user's cluster. Others rely on a formed one, so they cannot run first.
  const unformed = await form().catch((error: unknown) => {
    if (codeOf(error) === 'TIMEOUT' && startsServices && steps.length > 0) return error;
    throw error;
  });
  for (const { system, machines: placed } of systems)
    await system.preload?.(placed, { clock, progress, signal, isHostBusy: platform.isBusy });
  const acting = {
    run,
    seed,
    clock,
    timeline,
    recorder,
    progress,
    fencing,
    timers,
    undo,
    signal,
    cluster: { ...cluster, machines },
  };
  const setup = await runSetup(steps, {
    ...acting,
    systems,
    random: seededRandom(seed, 'setup'),
    expectedServices: new Map(),
  }).catch((error: unknown) => Promise.reject(unformed ?? error));
  if (unformed !== undefined) await form();
  const preparing = createLoadPreparer();
  for (const load of loads) await preparing.now(load);
  for (const load of loadsOf(idle, topology.systems, machines).loads) await preparing.ahead(load);
  const [settings] = await Promise.all([
    askSettings(systems),
    // Otherwise the data from forming would still be in the page cache when the power is cut.
    ...machines.map(async ({ disk }) => disk?.sync()),
  ]);
  await allAfterSettled(machines.map(async (machine) => machine.giveWay?.(false)));
  const roll = new Map(await runningServicesOf(machines));
  const everyMs = timing.observeEveryMs;
  const watching = { clock, timeline, recorder, everyMs, allMachines: machines };
  const observers = systems.map((placed) =>
    cleanUp.use(startObserver({ ...watching, ...asLoaded(placed, [...workloads, ...idle]) })),
  );

  const notes = topology.systems.flatMap((system) => [
    ...(system.notes?.() ?? []),
    ...[whyNotPredicted(topology, system.name) ?? []].flat(),
  ]);
  notes.push(...(cluster.notes ?? []));
  const details = {
    addresses: Object.fromEntries(machines.map(({ name, address }) => [name, address])),
    ...(settings.length > 0 && { settings: [...settings] }),
    ...(setup.length > 0 && { setup: setup.map((results) => [...results]) }),
    ...(notes.length > 0 && { notes }),
  };
  enter('steady', 'waiting for the cluster to be steady under load', details);
  const loading = cleanUp.use(startLoadController({ clock, timeline, recorder }));
  loading.begin(...loads);
  const { operators } = loading;
  cleanUp.use(startSelfMonitor({ platform, timeline, recorder, operators }));
  const witnesses = { clock, operators, observers };
  const steady = await awaitHealthy(
    { ...witnesses, signal },
    {
      forMs: timing.steadyMs,
      withinMs: timing.steadyWithinMs,
      // An interactive cluster is handed over in any case, so the user need not wait longer.
      atMostMs: act === undefined ? steadyAtMostMs(timing) : timing.steadyWithinMs,
    },
  );
  recorder.record({ t: timeline.now(), type: 'steadiness', ...steady });
  // No fault will be injected, so there is nothing to heal and no data loss to check.
  if (!steady.steady && act === undefined) {
    await assertProjectRuns();
    return {};
  }

  enter('chaos', act === undefined ? 'injecting faults' : 'the cluster is running');
  let injectedAt = Number.NEGATIVE_INFINITY;
  const striking = {
    ...acting,
    recorder: {
      record: (event) => {
        if (event.type === 'injected') injectedAt = clock.now();
        recorder.record(event);
      },
    } satisfies Recorder,
    expectedServices: roll,
    random: seededRandom(seed, 'schedule'),
    observations: () => new Map(observers.map(({ system, latest }) => [system, latest])),
    findServing: (injection: Injection) =>
      servingBefore(injection, { topology, systems, loading, observers }),
    isServedSince: (at: number) => {
      const goodMs = Math.min(...operators.map((operator) => operator.goodForMs()));
      // If no client has noticed the fault, its effect may still come.
      return goodMs >= forMs && goodMs < clock.now() - at;
    },
    redundancyOf: (name: string) => {
      const observer = observers.find(({ system }) => system === name);
      return (
        observer && {
          full: observer.fullForMs() > 0,
          detail: observer.detail() ?? 'not polled yet',
        }
      );
    },
  };
  let calmForMs = 0;
  if (act !== undefined) {
    calmForMs = await act({
      steady,
      striking,
      loading,
      prepare: async (workload) => {
        const [load] = loadsOf([workload], topology.systems, machines).loads;
        if (load === undefined) throw new RangeError(`${workload.name} has no load`);
        await preparing.now(load);
        return load;
      },
    });
  } else if (inject !== undefined) {
    calmForMs = await inject({ ...striking, operators, observers });
  } else {
    const recovered = (withinMs: number, until: AbortSignal) =>
      awaitHealthy({ ...witnesses, signal: until }, { forMs, withinMs });
    await runSchedule(checked, { ...striking, recovered });
  }

  enter('heal', 'healing the remaining faults');
  await undo.unwind();

  enter('settle', 'waiting for the cluster to recover');
  const withinMs = Math.max(0, timing.recoverWithinMs - calmForMs);
  const settle = () => awaitHealthy({ ...witnesses, signal }, { forMs, withinMs });
  const calling = { clock, timeline, observers, fencing };
  const dueAt = clock.now() + withinMs;
  let settled = await settle();
  // The cluster may not have noticed a short last fault or step yet.
  const unobservedMs = injectedAt + forMs - clock.now();
  if (settled.steady && unobservedMs > 0) {
    await clock.sleep(unobservedMs, signal);
    settled = await settle();
  }
  await untilStarted(roll, dueAt, acting);
  let down = await downAmong(roll, calling);
  if (settled.steady && down.length > 0) {
    // It went down so recently that clients and observers have not noticed yet.
    await clock.sleep(forMs, signal);
    await settle();
    down = await downAmong(roll, calling);
  }
  if (startsServices && down.length === 0) {
    down = await crashLoopsAmong([...roll.keys()], acting);
    // A service may have exited once more meanwhile.
    if (down.length === 0 && settled.steady) settled = await settle();
    if (down.length === 0) down = await downAmong(roll, calling);
  }

  enter('final', 'stopping the load', { down: [...down] });
  for (const operator of operators) await operator.stop();
  await fencing?.restore();
  await giveWay();
  const settling = {
    clock,
    timeline,
    recorder,
    progress,
    signal,
    systems,
    loads: loading.loads,
    rebuilt: [],
    // If no service came back, the cluster gets no extra time on a busy host.
    isHostBusy: down.length < roll.size ? platform.isBusy : undefined,
  };
  // Without final reads, a restart would show nothing.
  const isRead = settling.loads.some(({ dataModel }) => dataModel.readAll !== undefined);
  if (startsServices && isRead) await startDownServices(roll, settling);
  if (isRead && !settled.steady) await repairSystems(settling);
  await readEveryNode('live', settling);
  const isRestarted = isRead && cluster.borrowed !== true && !startsServices;
  const notRestarted = isRestarted
    ? await restartEverything(roll, { ...settling, ...calling })
    : [];
  if (isRestarted) await readEveryNode('restarted', settling);
  const isSpent = settled.steady && act === undefined && cluster.isKept !== true;
  if (!isSpent || !workloads.some(({ system }) => usersSystem(topology, system)))
    return { down: [...notRestarted] };
  isMeasuring = false;
  await allAfterSettled(observers.map(async (observer) => observer[Symbol.asyncDispose]()));
  const nodesOff = await loadWithNodesOff({ topology, loading, clock, timeline, progress, signal });
  return { down: [...notRestarted], nodesOff: [...nodesOff] };
}

type PhaseDetails = Pick<EventOf<'phase'>, 'addresses' | 'settings' | 'setup' | 'notes' | 'down'>;

function describe(thrown: unknown): { code: string; message: string; hint: string } {
  const message = messageOf(thrown);
  return thrown instanceof HarnessError
    ? { code: thrown.code, message, hint: thrown.hint }
    : { code: 'UNEXPECTED', message, hint: 'This is a bug in Blackstart; please report it.' };
}
