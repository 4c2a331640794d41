import { UsageError } from '../../../core/errors/errors.ts';
import type { MountedFile } from '../../../core/user-files/mounted-files.ts';
import type { PlatformPlan } from '../../../model/cluster/platform-plan.ts';
import type { DeploymentPlan, PlannedScript } from '../../../model/deployment/plan.ts';
import type { Topology } from '../../../model/scenario/topology.ts';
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
  readonly rollout?: PlannedScript;
  /** Read it with `revisionsOf`. */
  readonly revisions?: ReadonlyMap<string | undefined, PlacedRevision>;
}

/** A revision that a run can apply. */
export interface PlacedRevision {
  /** Its containers and namespaces have the ids, the machines and the addresses of the run. */
  readonly plan: ComposePlan;
  /** The revision's project, with the paths that it would have in the folder of the run's original project. */
  readonly inPlace: Project;
  /** Converts one path in the same way. */
  readonly moved: (path: string) => string;
}

/**
 * The revisions by their scenario files. The key `undefined` is the run's original project, without the placeholders
 * for services that other revisions add.
 */
export const revisionsOf = (plan: ComposePlan): NonNullable<ComposePlan['revisions']> =>
  plan.revisions ?? new Map([[undefined, { plan, inPlace: plan.project, moved: (path) => path }]]);

export function revisionIn(plan: ComposePlan, key?: string): PlacedRevision {
  const found = revisionsOf(plan).get(key);
  if (found === undefined) throw new RangeError(`the run is not prepared for ${key}`);
  return found;
}

/** The files and folders that a project's scripts get. */
export const scriptPathsOf = ({
  afterUp,
  rollout,
}: Pick<ComposePlan, 'afterUp' | 'rollout'>): readonly string[] =>
  [afterUp, rollout].flatMap((script) => script?.paths ?? []);

const isCompose = (plan: PlatformPlan | undefined): plan is ComposePlan => plan?.name === 'compose';

export const composePlanOf = ({ platform }: Topology): ComposePlan | undefined =>
  isCompose(platform) ? platform : undefined;

/** A resolved project with its files. */
export interface ReadProject {
  readonly source: ComposeSource;
  readonly project: Project;
  readonly files: readonly MountedFile[];
}

/** A change that could be applied on a real server, but not in a run. It does not mean that the change is wrong. */
export class NotApplicable extends UsageError {
  constructor(why: string) {
    super(why, { hint: 'docs/reference/steps.md#apply lists what a run cannot apply.' });
  }
}
