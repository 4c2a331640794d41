import type {
  AttachedPlan,
  AttachedProject,
  AttachedService,
} from '../../core/cluster/attached-project.ts';
import { ATTACHED_SETTING, ATTACHED_SYSTEM } from '../../core/cluster/attached-project.ts';
import type { ServicePlan, Topology } from '../../core/model/topology.ts';
import { attachedSystem } from './index.ts';

/**
 * A running Compose project as a topology. Scenario files cannot name it, because a run starts its
 * own machines.
 */
export const attachedTopology = (project: AttachedProject): Topology => ({
  name: project.project,
  settings: { [ATTACHED_SETTING]: project.project },
  machines: project.machines.map(({ name, services }) => ({
    name,
    services: services.map(planOf),
  })),
  platform: attachedPlan(project),
  systems: [attachedSystem(project)],
});

const attachedPlan = (project: AttachedProject): AttachedPlan => ({
  name: 'attached',
  images: [],
  project,
});

/** An empty plan, because the harness does not start these services. */
const planOf = ({ name, image, ports }: AttachedService): ServicePlan => ({
  name,
  system: ATTACHED_SYSTEM,
  image,
  port: ports[0] ?? 0,
  environment: () => ({}),
  data: [],
  arguments: () => [],
  memoryMiB: 0,
});
