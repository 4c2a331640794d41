import type { Scenario } from '../../core/model/scenario.ts';
import type { Topology } from '../../core/model/topology.ts';
import { relativeTo } from '../../core/schema/folder.ts';
import { parseScenario } from '../../scenario/files/parse-parts.ts';
import { attachedTopology } from '../../systems/attached/topology.ts';
import type { ClusterSpec } from './clusters.ts';

/** The topology of a requested cluster, for callers that need only its machines and services. */
export const topologyOf = (spec: ClusterSpec): Topology => scenarioOfSpec(spec).topology;

/** The scenario of a requested cluster. It has no schedule. */
export const scenarioOfSpec = ({ name, document, project }: ClusterSpec): Scenario =>
  project === undefined
    ? relativeTo('/', () => parseScenario(document)).scenario
    : {
        name: `${name}-attached`,
        title: `${project.project}, attached`,
        topology: attachedTopology(project),
        workloads: [],
        schedule: [],
        expect: [],
        timing: ATTACHED_TIMING,
      };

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
