import type Docker from 'dockerode';
import { monotonicClock } from '../../../core/async/clock.ts';
import { HarnessError } from '../../../core/errors/errors.ts';
import type { Platform } from '../../../core/model/platform.ts';
import { TOLERATED_PERCENT } from '../../../core/verdict/stalls.ts';
import { ping } from '../api/client.ts';
import { pressure, watchVitals } from './vitals.ts';

export interface MonitorDockerOptions {
  readonly docker: Docker;
  /** The names of services (machine/service) by container id. */
  readonly containers: ReadonlyMap<string, string>;
  /** The hint to show if the Docker daemon is gone. */
  readonly hint: string;
}

/** The platform's monitoring of Docker and its host, for both our own and attached containers. */
export const monitorDocker = ({
  docker,
  containers,
  hint,
}: MonitorDockerOptions): Pick<Platform, 'clock' | 'vitals' | 'isBusy' | 'diagnose'> => ({
  clock: monotonicClock,
  vitals: watchVitals(containers),
  isBusy: () => (pressure() ?? 0) > TOLERATED_PERCENT.pressure,
  diagnose: async () => {
    const { answers, why } = await ping(docker);
    if (answers) return undefined;
    return new HarnessError('ENGINE_GONE', `the Docker Engine no longer responds: ${why}`, {
      hint,
    });
  },
});
