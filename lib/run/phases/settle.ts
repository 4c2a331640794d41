import { isExcepted } from '../../core/cluster/health-check.ts';
import type { DownService, Unhealthy } from '../../core/history/format/run-events.ts';
import { exceptionsOf } from '../../core/model/scenario.ts';
import { type Baseline, checksOfJoined } from './baseline.ts';
import type { FaultTimes } from './chaos.ts';
import { enterPhase, type RunContext } from './context.ts';
import { crashLoopsAmong } from './end/crash-loops.ts';
import { downAmong, untilStarted } from './end/down-services.ts';
import {
  awaitChecks,
  type FailedCheck,
  failedUnderLoad,
  unlessStoppedOnPurpose,
} from './end/health-checks.ts';
import { watchUnderLoad } from './end/watch.ts';
import type { FormedCluster } from './form.ts';
import { awaitHealthy, healthyForMs, PATIENCE } from './health.ts';
import type { RunningLoad } from './steady.ts';

/** How far a cluster has recovered by itself. */
export interface Recovery {
  /** Whether its clients were served, and its redundancy was full. */
  readonly isHealthy: boolean;
  readonly down: readonly DownService[];
  /** What else is not healthy. */
  readonly unhealthy: readonly Unhealthy[];
}

/** The phase `settle`: waits under load until all is as healthy as before, and finds what is not. */
export async function settle(
  context: RunContext,
  formed: FormedCluster,
  load: RunningLoad,
  { lastChangeAt, waitedMs }: FaultTimes,
): Promise<Recovery> {
  enterPhase(context, 'settle', 'waiting for the cluster to recover');
  const { clock, timeline, timing, signal } = context;
  const { expectedServices, fencing, isUsersDeployment } = formed;
  const forMs = healthyForMs(timing);
  const withinMs = Math.max(0, timing.recoverWithinMs - waitedMs);
  const startedAt = clock.now();
  let underLoad: readonly FailedCheck[] = [];
  const becomesHealthy = async (): Promise<boolean> => {
    const { steady } = await awaitHealthy(load, { forMs, withinMs });
    // Until the limit, a node may still be starting.
    if (!steady) for (const observer of load.observers) observer.assertReadable?.('atLimit');
    // A cluster that is driven by hand may never have been healthy.
    underLoad = steady || !load.health.steady ? [] : await failedUnderLoad(context, formed, load);
    return steady;
  };
  const findDown = (): Promise<Recovery['down']> =>
    downAmong(expectedServices, { clock, timeline, fencing, observers: load.observers });

  let isHealthy = await becomesHealthy();
  // The cluster may not have noticed a short last fault yet, and a heal can cause an outage of its own.
  const unobservedMs = lastChangeAt + forMs - clock.now();
  if (isHealthy && unobservedMs > 0) {
    await clock.sleep(unobservedMs, signal);
    isHealthy = await becomesHealthy();
  }

  // What depends on a cluster can only recover after it.
  const dueAt = Math.max(startedAt + withinMs, isHealthy ? clock.now() + withinMs / PATIENCE : 0);
  const wait = { startedAt, dueAt, latestAt: Math.max(dueAt, startedAt + PATIENCE * withinMs) };
  const hasStarted = await untilStarted(expectedServices, wait, context);
  const checks = [
    ...unlessStoppedOnPurpose(load.baseline.required, formed),
    ...checksOfJoined(context, formed),
  ];
  const { failed, hasImproved } = await awaitChecks(checks, wait, context);
  if (isHealthy || hasStarted || hasImproved) isHealthy = await becomesHealthy();

  const mayPass = unlessStoppedOnPurpose(underLoad, formed).every(({ name }) =>
    isExcepted(name, exceptionsOf(context.scenario)),
  );
  if (mayPass && (await watchUnderLoad(context, formed, load))) isHealthy = await becomesHealthy();

  await load.virtualIps.untilDecided();

  let down = await findDown();
  if (isHealthy && down.length > 0) {
    // It went down so recently that clients and observers have not noticed yet.
    await clock.sleep(forMs, signal);
    await becomesHealthy();
    down = await findDown();
  }
  // A node that is only slow may not fail the run, so it must not hide a crash loop.
  if (isUsersDeployment && down.every(({ state }) => state !== 'exited')) {
    const crashLoops = await crashLoopsAmong([...expectedServices.keys()], {
      ...context,
      watchMs: timing.watchMs,
    });
    // A service may have exited once more meanwhile.
    if (down.length + crashLoops.length === 0) {
      isHealthy &&= await becomesHealthy();
      down = await findDown();
    } else {
      const exited = (await findDown()).filter(({ state }) => state === 'exited');
      down = [
        ...new Map([...down, ...exited, ...crashLoops].map((one) => [pathOf(one), one])).values(),
      ];
    }
  }
  const all = [...failed, ...unlessStoppedOnPurpose(underLoad, formed)];
  return { isHealthy, down, unhealthy: all.map((one) => recorded(one, down, load.baseline)) };
}

function recorded(
  { name, problem, code, isUnseen, needs }: FailedCheck,
  down: Recovery['down'],
  { failing }: Baseline,
): Unhealthy {
  const fromStart = failing.some((one) => one.fromStart && one.name === name);
  const lacks = down.map(pathOf).filter((one) => needs.includes(one));
  return {
    name,
    problem,
    ...(code && { code }),
    ...(isUnseen && { isUnseen }),
    ...(fromStart && { fromStart }),
    ...(lacks.length > 0 && { lacks }),
  };
}

const pathOf = ({ machine, service }: DownService): string => `${machine}/${service}`;
