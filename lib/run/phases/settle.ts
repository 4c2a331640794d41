import type { DownService } from '../../core/history/format/run-events.ts';
import type { FaultTimes } from './chaos.ts';
import { enterPhase, type RunContext } from './context.ts';
import { crashLoopsAmong } from './end/crash-loops.ts';
import { downAmong, untilStarted } from './end/down-services.ts';
import type { FormedCluster } from './form.ts';
import { awaitHealthy, healthyForMs } from './health.ts';
import type { RunningLoad } from './steady.ts';

/** How far a cluster has recovered by itself. */
export interface Recovery {
  /** Whether its clients were served, and its redundancy was full. */
  readonly isHealthy: boolean;
  readonly down: readonly DownService[];
}

/** The phase `settle`: waits under load for the recovery, and finds the services that stay down. */
export async function settle(
  context: RunContext,
  { expectedServices, fencing, isUsersDeployment }: FormedCluster,
  load: RunningLoad,
  { lastInjectedAt, waitedMs }: FaultTimes,
): Promise<Recovery> {
  enterPhase(context, 'settle', 'waiting for the cluster to recover');
  const { clock, timeline, timing, signal } = context;
  const forMs = healthyForMs(timing);
  const withinMs = Math.max(0, timing.recoverWithinMs - waitedMs);
  const dueAt = clock.now() + withinMs;
  const becomesHealthy = async (): Promise<boolean> =>
    (await awaitHealthy(load, { forMs, withinMs })).steady;
  const findDown = (): Promise<Recovery['down']> =>
    downAmong(expectedServices, { clock, timeline, fencing, observers: load.observers });

  let isHealthy = await becomesHealthy();
  // The cluster may not have noticed a short last fault or step yet.
  const unobservedMs = lastInjectedAt + forMs - clock.now();
  if (isHealthy && unobservedMs > 0) {
    await clock.sleep(unobservedMs, signal);
    isHealthy = await becomesHealthy();
  }

  await untilStarted(expectedServices, dueAt, context);
  let down = await findDown();
  if (isHealthy && down.length > 0) {
    // It went down so recently that clients and observers have not noticed yet.
    await clock.sleep(forMs, signal);
    await becomesHealthy();
    down = await findDown();
  }
  // A node that is only slow may not fail the run, so it must not hide a crash loop.
  if (!isUsersDeployment || down.some(({ state }) => state === 'exited'))
    return { isHealthy, down };

  const crashLoops = await crashLoopsAmong([...expectedServices.keys()], context);
  const others = down.filter(({ machine, service }) =>
    crashLoops.every((loop) => loop.machine !== machine || loop.service !== service),
  );
  down = [...others, ...crashLoops];
  if (down.length > 0) return { isHealthy, down };
  // A service may have exited once more meanwhile.
  return { isHealthy: isHealthy && (await becomesHealthy()), down: await findDown() };
}
