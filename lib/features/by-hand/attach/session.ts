import type Docker from 'dockerode';
import {
  type AttachedProject,
  servicesWithMachines,
} from '../../../core/cluster/attached-project.ts';
import { changesSinceAttach } from '../../../platforms/attached/restore.ts';
import { attachedTopology } from '../../../systems/attached/topology.ts';
import { missingInKernel } from '../capabilities.ts';
import type { ManualSession } from '../session.ts';
import { refusalAt } from './limits.ts';

export const attachedSession = (name: string, project: AttachedProject): ManualSession => ({
  scenario: () => ({
    name: `${name}-attached`,
    title: `${project.project}, attached`,
    topology: attachedTopology(project),
    workloads: [],
    schedule: [],
    expect: [],
    timing: ATTACHED_TIMING,
  }),
  offer: new Set(['network-rules', 'link-quality']),
  withheld: missingInKernel,
  refusal: refusalAt(project),
  replay: () => `blackstart attach --project ${project.project}`,
  checkRestored: async (docker) => {
    const left = await differencesFromOriginal(docker, project);
    const isRestored = left.length === 0;
    const message = isRestored
      ? `${project.project} was detached and restored: ${project.machines.map((one) => one.name).join(', ')}`
      : `${project.project} was detached, but differs from its original state:\n    ${left.join('\n    ')}`;
    return { isRestored, message };
  },
});

/**
 * Timing for an attached project. Container state is polled from Docker, and faster polling would
 * itself add load. A container counts as steady after running for one second, because there is no
 * workload yet. The final wait is short, because containers that exited are started again on
 * detach.
 */
const ATTACHED_TIMING = {
  observeEveryMs: 250,
  steadyMs: 1_000,
  steadyWithinMs: 10_000,
  recoverWithinMs: 20_000,
};

/** How a project's containers differ from their state at attach time. */
async function differencesFromOriginal(
  docker: Docker,
  project: AttachedProject,
): Promise<readonly string[]> {
  const all = await Promise.all(
    servicesWithMachines(project).map(async ({ service }) =>
      (await changesSinceAttach(docker, service)).map(
        (what) => `${service.containerName}: ${what}`,
      ),
    ),
  );
  return all.flat();
}
