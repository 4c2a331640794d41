import { seededRandom } from '../../core/async/random.ts';
import type { Recorder } from '../../history/history.ts';
import { ATTACHED_SYSTEM as OTHERS } from '../../model/cluster/attached-project.ts';
import { type HealthCheck, isExcepted } from '../../model/cluster/health-check.ts';
import type { Service } from '../../model/cluster/service.ts';
import { exceptionsOf } from '../../model/scenario/scenario.ts';
import { isStep } from '../../model/scenario/step.ts';
import type { Baseline } from './baseline.ts';
import { enterPhase, type RunContext } from './context.ts';
import type { Stage } from './driver.ts';
import { awaitChecks, unlessStoppedOnPurpose } from './end/health-checks.ts';
import { noteDamage } from './end/rejected.ts';
import type { FormedCluster } from './form.ts';
import { awaitHealthy, healthyForMs, PATIENCE } from './health.ts';
import { loadsOn } from './load/loads.ts';
import { servingBefore } from './load/serving.ts';
import type { RunningLoad } from './steady.ts';

/** What the wait for recovery must know about the faults. */
export interface FaultTimes {
  /** The clock time of the last injection or heal. Minus infinity if no fault was injected. */
  readonly lastChangeAt: number;
  /** The time that the cluster has already had to recover from its last fault. */
  readonly waitedMs: number;
}

/** The phase `chaos`: the run's driver injects the faults. */
export async function chaos(
  context: RunContext,
  formed: FormedCluster,
  load: RunningLoad,
): Promise<FaultTimes> {
  const { driver, clock } = context;
  const activity = driver.isInteractive ? 'the cluster is running' : 'injecting faults';
  enterPhase(context, 'chaos', activity);
  let lastChangeAt = Number.NEGATIVE_INFINITY;
  let healedAt = Number.NEGATIVE_INFINITY;
  const faults = new Set<number>();
  const recorder: Recorder = {
    record: (event) => {
      if (event.type === 'injected' || event.type === 'healed') lastChangeAt = clock.now();
      if (event.type === 'injection' && event.fault !== 'none' && !isStep(event.fault))
        faults.add(event.index);
      if (event.type === 'healed' && faults.has(event.index)) healedAt = clock.now();
      noteDamage(event, formed.damaged);
      context.recorder.record(event);
    },
  };
  const stage = stageOf({ ...context, recorder }, formed, { ...load, healedAt: () => healedAt });
  const waitedMs = await driver.injectFaults({
    ...stage,
    awaitAsBefore: (withinMs) => awaitAsBefore(context, formed, load.baseline, withinMs),
  });
  return { lastChangeAt, waitedMs };
}

function stageOf(
  context: RunContext,
  {
    cluster,
    fencing,
    roster,
    events,
    undo,
    systems,
    expectedServices,
    loadPreparer,
    data,
  }: FormedCluster,
  { loadController, generators, observers, isStartingUp, isIdle, healedAt, health }: RunningLoad,
): Stage {
  const { topology } = context.scenario;
  return {
    ...context,
    cluster,
    fencing,
    roster,
    events,
    undo,
    expectedServices,
    loadController,
    generators,
    observers,
    isStartingUp,
    isIdle,
    healedAt,
    steady: health,
    writeData: data.write,
    changeLoad: (change) => loadController.change(change, { byStep: true }),
    random: seededRandom(context.seed, 'schedule'),
    observations: () => new Map(observers.map(({ system, latest }) => [system, latest])),
    findServing: (injection) =>
      servingBefore(injection, { topology, systems, loadController, observers }),
    isServedSince: (at) => {
      const goodMs = Math.min(...generators.map((generator) => generator.goodForMs()));
      // If no client has noticed the fault, its effect may still come.
      return goodMs >= healthyForMs(context.timing) && goodMs < context.clock.now() - at;
    },
    awaitRecovery: () =>
      awaitHealthy(
        { ...context, generators, observers, isStartingUp, healedAt },
        { forMs: healthyForMs(context.timing), withinMs: context.timing.recoverWithinMs },
      ),
    redundancyOf: (name) => {
      const observer = observers.find(({ system }) => system === name);
      if (observer === undefined) return undefined;
      return { full: observer.fullForMs() > 0, detail: observer.detail() ?? 'not polled yet' };
    },
    prepare: async (workload) => {
      const [load] = loadsOn([workload], { systems, cluster });
      if (load === undefined) throw new RangeError(`${workload.name} has no load`);
      await loadPreparer.now(load);
      return load;
    },
  };
}

/**
 * Waits until every service runs, and every health check that passed before passes again. Resolves
 * to the problems that remain. This cannot wait until the end, because a later boot would start a
 * service that a new revision has left stopped.
 */
async function awaitAsBefore(
  context: RunContext,
  formed: FormedCluster,
  { passing }: Baseline,
  withinMs: number,
): Promise<readonly string[]> {
  const startedAt = context.clock.now();
  const mayStay = ({ name }: HealthCheck) => isExcepted(name, exceptionsOf(context.scenario));
  // The proof of a later fault must not ask for a service that the revision has retired.
  for (const service of formed.expectedServices.keys()) {
    const isOptional = service.system === OTHERS && mayStay(isRunning(service));
    if (isOptional && !(await service.state()).running) formed.expectedServices.delete(service);
  }
  const checks = [
    ...[...formed.expectedServices.keys()].map(isRunning),
    ...unlessStoppedOnPurpose(passing, formed),
  ].filter((one) => !mayStay(one));
  const limits = { dueAt: startedAt + withinMs, latestAt: startedAt + PATIENCE * withinMs };
  const { failed } = await awaitChecks(checks, { startedAt, ...limits }, context);
  return failed.map(({ name, problem }) => `${name}: ${problem}`);
}

const isRunning = (service: Service): HealthCheck => ({
  name: `${service.machine}/${service.name}`,
  needs: [],
  check: async () => {
    const { running, finished } = await service.state();
    return running || finished ? undefined : { problem: 'it does not run' };
  },
});
