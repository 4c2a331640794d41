import { ATTACHED_SYSTEM as OTHERS } from '../../../core/cluster/attached-project.ts';
import { type HealthCheck, isExcepted } from '../../../core/cluster/health-check.ts';
import type { Service } from '../../../core/cluster/service.ts';
import { exceptionsOf } from '../../../core/model/scenario.ts';
import type { Baseline } from '../baseline.ts';
import type { RunContext } from '../context.ts';
import { awaitChecks, unlessStoppedOnPurpose } from '../end/health-checks.ts';
import type { FormedCluster } from '../form.ts';
import { PATIENCE } from '../health.ts';

/**
 * Waits until every service runs, and every earlier health check passes. Resolves to the problems that
 * remain. A later boot would hide a service that a new revision has left stopped.
 */
export async function awaitAsBefore(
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
