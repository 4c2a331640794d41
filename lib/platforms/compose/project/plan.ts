import type { PlatformPlan } from '../../../core/cluster/platform-plan.ts';
import type { DeploymentPlan } from '../../../core/deployment/plan.ts';
import type { Topology } from '../../../core/model/topology.ts';
import type { MountedFile } from '../../../core/user-files/mounted-files.ts';
import type { PlacementOptions } from './placement.ts';
import type { Project } from './project.ts';

/** A part of a Compose file as `docker compose config` prints it. A `$` is written as `$$`. */
export type Definition = Readonly<Record<string, unknown>>;

/** The files and profiles that make up a Compose project. */
export interface ComposeSource {
  /** Absolute paths. The folder of the first is the project's folder. */
  readonly files: readonly string[];
  readonly envFiles: readonly string[];
  readonly profiles: readonly string[];
}

/** A Compose project, placed on machines. */
export interface ComposePlan extends DeploymentPlan {
  readonly source: ComposeSource;
  readonly project: Project;
  readonly placement: PlacementOptions;
}

const isCompose = (plan: PlatformPlan | undefined): plan is ComposePlan => plan?.name === 'compose';

export const composePlanOf = ({ platform }: Topology): ComposePlan | undefined =>
  isCompose(platform) ? platform : undefined;

/** A resolved project with its files. */
export interface ReadProject {
  readonly source: ComposeSource;
  readonly project: Project;
  readonly files: readonly MountedFile[];
}
