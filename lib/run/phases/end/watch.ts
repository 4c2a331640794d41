import { beginWait } from '../../../core/async/waits.ts';
import type { DownService } from '../../../history/format/run-events.ts';
import type { RunContext } from '../context.ts';
import type { FormedCluster } from '../form.ts';
import type { RunningLoad } from '../steady.ts';
import { downAmong } from './down-services.ts';

/**
 * The rate of a resumed workload: just enough to show that clients are served. The schedule may
 * have stopped it because its own rate was too high.
 */
const RESUMED_PER_SECOND = 20;

/**
 * Watches a recovered cluster for `watchMs`. A system that the schedule has left without load gets some again,
 * because a stopped workload is no evidence of a recovery. Resolves to whether it did either.
 */
export async function watchUnderLoad(
  { scenario, driver, timing: { watchMs }, clock, progress, signal }: RunContext,
  { expectedServices }: FormedCluster,
  { generators, loadController }: RunningLoad,
): Promise<boolean> {
  const stopped = [...Map.groupBy(scenario.workloads, ({ system }) => system).values()]
    .filter((own) => !own.some(({ name }) => generators.some(({ workload }) => workload === name)))
    .flatMap((own) => (driver.isInteractive ? [] : own.slice(0, 1)));
  for (const { name: workload, ratePerSecond: usual } of stopped) {
    const ratePerSecond = Math.min(usual, RESUMED_PER_SECOND);
    await loadController.change({ workload, action: 'start', ratePerSecond });
  }
  if (watchMs === undefined) return stopped.length > 0;
  // Exits count only from here on, for a service that no fault has touched.
  for (const { supervisor, restartPolicy } of expectedServices.keys()) {
    supervisor?.beforeFault();
    restartPolicy?.beforeWatch?.();
  }
  progress('checking that the cluster stays up');
  using _wait = beginWait(clock, 'the watch ends', watchMs);
  await clock.sleep(watchMs, signal);
  return true;
}

const POLL_MS = 500;

/** The services of a recovered cluster that have gone down since its load ended, and do not come back. */
export async function downAfterLoad(
  context: RunContext,
  formed: FormedCluster,
  { observers }: RunningLoad,
): Promise<readonly DownService[]> {
  const { clock, timing, signal } = context;
  const { expectedServices, fencing, isUsersDeployment } = formed;
  const endBy = clock.now() + timing.recoverWithinMs;
  using _wait = beginWait(clock, 'the cluster is still healthy', timing.recoverWithinMs);
  for (;;) {
    const down = (
      await downAmong(expectedServices, { ...context, fencing, formed, observers })
    ).map((one): DownService => ({ ...one, afterLoad: true }));
    // Nothing restarts a built-in service, and the final reads of some systems change their roles.
    if (!isUsersDeployment) return down.filter(({ state }) => state === 'exited');
    const isWhole =
      down.every(({ rejectedBy }) => rejectedBy) &&
      observers
        .filter(({ system }) => !down.some(({ rejectedBy }) => rejectedBy === system))
        .every((one) => one.fullForMs() > 0 && !one.isProvisional?.());
    if (isWhole || clock.now() >= endBy) return down;
    await clock.sleep(POLL_MS, signal);
  }
}
