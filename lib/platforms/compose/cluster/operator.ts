import { allAfterSettled } from '../../../core/async/all-after-settled.ts';
import { monotonicClock } from '../../../core/async/clock.ts';
import type { ProjectService } from './service.ts';

/** A service that another one names in `depends_on`. */
export interface Dependency {
  readonly service: Pick<ProjectService, 'bootStage'>;
  readonly condition: string;
}

/** Machines that get their power together have mounted their disks within this time. */
const POWER_WITHIN_MS = 5_000;
const READY_WITHIN_MS = 60_000;
const POLL_MS = 200;

/**
 * Waits as `docker compose up` would, before it starts a service after a boot. The wait ends for a
 * dependency that stays off or does not become healthy: what the service does then is a result.
 */
export async function untilDependenciesRun(all: readonly Dependency[]): Promise<void> {
  const beganAt = monotonicClock.now();
  await allAfterSettled(
    all.map(async ({ service, condition }) => {
      const patienceMs = {
        off: POWER_WITHIN_MS,
        waiting: READY_WITHIN_MS,
        starting: condition === 'service_healthy' ? READY_WITHIN_MS : 0,
        over: 0,
      };
      while (monotonicClock.now() - beganAt < patienceMs[await service.bootStage()])
        await monotonicClock.sleep(POLL_MS);
    }),
  );
}
