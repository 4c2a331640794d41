import { allAfterSettled } from '../../core/async/all-after-settled.ts';
import type { Clock } from '../../core/async/clock.ts';
import type { Progress } from '../../core/async/progress.ts';
import type { DownService, Unhealthy } from '../../history/format/run-events.ts';
import type { Timeline } from '../../history/timeline.ts';
import { isExcepted } from '../../model/cluster/health-check.ts';
import type { Service } from '../../model/cluster/service.ts';
import { exceptionsOf } from '../../model/scenario/scenario.ts';
import { type Baseline, checksOfJoined } from './baseline.ts';
import type { FaultTimes } from './chaos.ts';
import { enterPhase, type RunContext } from './context.ts';
import { downAmong, LAST_LINES, untilStarted } from './end/down-services.ts';
import {
  awaitChecks,
  type FailedCheck,
  failedUnderLoad,
  unlessStoppedOnPurpose,
} from './end/health-checks.ts';
import { type DamagedCluster, rejectionOf } from './end/rejected.ts';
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
    // Unparsable answers count only now, because a node may still be starting until the limit.
    if (!steady) for (const observer of load.observers) observer.assertReadable?.('atLimit');
    // A cluster that is driven by hand may never have been healthy.
    underLoad = steady || !load.health.steady ? [] : await failedUnderLoad(context, formed, load);
    return steady;
  };
  const findDown = (): Promise<Recovery['down']> =>
    downAmong(expectedServices, { clock, timeline, fencing, formed, observers: load.observers });

  let isHealthy = await becomesHealthy();
  // The cluster may not have noticed a short last fault yet, and a heal can cause an outage of its own.
  const unobservedMs = lastChangeAt + forMs - clock.now();
  if (isHealthy && unobservedMs > 0) {
    await clock.sleep(unobservedMs, signal);
    isHealthy = await becomesHealthy();
  }

  // Whatever depends on the cluster can recover only after it, and so gets extra time.
  const dueAt = Math.max(startedAt + withinMs, isHealthy ? clock.now() + withinMs / PATIENCE : 0);
  const wait = { startedAt, dueAt, latestAt: Math.max(dueAt, startedAt + PATIENCE * withinMs) };
  const hasStarted = await untilStarted(expectedServices, wait, context);
  const checks = [
    ...unlessStoppedOnPurpose(load.baseline.required, formed),
    ...checksOfJoined(context, formed),
  ];
  const { failed, hasImproved } = await awaitChecks(checks, wait, context);
  if (isHealthy || hasStarted || hasImproved) isHealthy = await becomesHealthy();

  const rejected = (formed.damaged.size > 0 ? await findDown() : []).filter(
    (one) => one.rejectedBy,
  );
  const mayPass = unlessStoppedOnPurpose(underLoad, formed).every(
    ({ name, needs }) =>
      isExcepted(name, exceptionsOf(context.scenario)) ||
      rejected.some((one) => needs.includes(pathOf(one))),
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
  // A node that is only slow might not fail the run, so look for crash loops in spite of it.
  if (
    isUsersDeployment &&
    down.every(({ state, rejectedBy }) => rejectedBy || state !== 'exited')
  ) {
    const crashLoops = await crashLoopsAmong([...expectedServices.keys()], {
      ...context,
      formed,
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

interface CrashLoopOptions {
  readonly clock: Clock;
  readonly timeline: Timeline;
  readonly progress: Progress;
  readonly formed?: DamagedCluster;
  /** A service that has exited must stay up for at least this long. */
  readonly watchMs?: number | undefined;
  readonly signal?: AbortSignal | undefined;
}

/**
 * The further exits that make a crash loop. One is not enough: that process may have started while
 * its peers were down.
 */
const EXITS_OF_A_LOOP = 2;
const LONGEST_LIFE_MS = 120_000;
const POLL_MS = 500;

/**
 * The services that keep exiting, although their cluster has recovered. Such a service may serve
 * for a while after each start. So a service that its restart policy has started must run 1.5 times
 * as long as its previous process did.
 */
export const crashLoopsAmong = async (
  services: readonly Service[],
  options: CrashLoopOptions,
): Promise<readonly DownService[]> =>
  (await allAfterSettled(services.map((one) => watch(one, options)))).flat();

async function watch(
  service: Service,
  { clock, timeline, progress, signal, formed, watchMs = 0 }: CrashLoopOptions,
): Promise<readonly DownService[]> {
  const { machine, name, port } = service;
  const { lastExit: first } = await service.state();
  // A job that is repeated by its restart policy is in no crash loop.
  if (first === undefined || (first.code === 0 && port === undefined)) return [];
  let last = first;
  while (last.number < first.number + EXITS_OF_A_LOOP) {
    const enoughMs = Math.max(watchMs, Math.min(1.5 * last.afterMs, LONGEST_LIFE_MS));
    if (clock.now() - last.at > enoughMs) return [];
    progress('checking that the services which have exited stay up now', name);
    await clock.sleep(POLL_MS, signal);
    last = (await service.state()).lastExit ?? last;
  }
  const lastLines = (await service.lastLines())
    .filter((line) => line.trim() !== '')
    .slice(-LAST_LINES);
  return [
    {
      machine,
      service: name,
      state: 'exited',
      exitCode: last.code,
      crashLoop: true,
      ...rejectionOf(service, formed),
      sinceMs: timeline.at(first.at),
      lastLines,
    },
  ];
}
