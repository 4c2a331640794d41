import type { PlatformPlan } from '../../core/cluster/platform-plan.ts';
import { UsageError } from '../../core/errors/errors.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import { platformPlanOf } from '../../core/model/topology.ts';
import { readScenario } from '../../scenario/files/read-scenario.ts';

/**
 * The other revisions whose playbooks the steps of a scenario run, by their scenario files.
 *
 * @throws UsageError if a step names a playbook or a revision that cannot be run
 */
export function checkPlaybooks({
  setup = [],
  schedule,
  topology,
}: Scenario): ReadonlyMap<string, PlatformPlan> {
  const own = platformPlanOf(topology);
  const revisions = new Map<string, PlatformPlan>();
  const steps = [...setup.map(({ step }) => step), ...schedule.map(({ fault }) => fault)];
  for (const { settings } of steps.filter(({ kind }) =>
    ['playbook', 'apply', 'join'].includes(kind),
  )) {
    const { file, command, revision } = settings;
    if (file !== undefined && command !== undefined) {
      throw new UsageError('playbook: expected a file or a command, found both', {
        hint: 'Use one step for each.',
      });
    }
    const plan = typeof revision === 'string' ? planIn(revision, own) : own;
    if (typeof revision === 'string') revisions.set(revision, plan);
    const refusal = typeof file === 'string' ? plan.refusePlaybook?.(file) : undefined;
    if (refusal) throw new UsageError(`playbook: ${refusal.message}`, { hint: refusal.hint });
  }
  return revisions;
}

function planIn(path: string, own: PlatformPlan): PlatformPlan {
  const plan = platformPlanOf(readScenario(path).topology);
  if (plan.name === own.name) return plan;
  throw new UsageError(
    `playbook: expected a revision on the platform ${own.name}, found ${plan.name} in ${path}`,
    { hint: 'Name the blackstart.yaml of another revision of the same project.' },
  );
}
