import type { z } from 'zod';
import type { Difference } from '../../core/user-files/difference.ts';
import type { IdentifyImage } from '../cluster/image-name.ts';
import type { ChangedParts } from './changed-parts.ts';
import type { DeploymentPlan, Wording } from './plan.ts';
import type { UserProject } from './project.ts';
import type {
  Compared,
  Fingerprint,
  Inputs,
  NewMachines,
  ProjectFolders,
  SideFiles,
  Version,
} from './versions.ts';

/** The options of a topology that belong to its platform, such as the files. */
export type OwnOptions = Readonly<Record<string, unknown>>;

/**
 * What a platform supplies to a user's deployment. Systems, credentials, the own client, discovery,
 * revisions and the gate are built on this alone. Only `read` may need Docker.
 */
export interface DeploymentPlatform<
  Own extends OwnOptions = OwnOptions,
  Plan extends DeploymentPlan = DeploymentPlan,
> {
  /** Also the name of its topology. */
  readonly name: string;
  readonly wording: Wording;
  readonly options: z.ZodObject & z.ZodType<Own>;
  /** The options that list files, of which each revision has its own. The first is required. */
  readonly pathOptions: readonly [string, ...string[]];
  /** @throws UsageError if the files are invalid */
  read(options: Own): UserProject;
  readonly init: PlatformInit;
  /**
   * Prepares a run for the services of a revision that it will apply.
   *
   * @throws UsageError if a run cannot apply it
   */
  makeRoom?(run: Plan, revision: Arriving<Plan>): Room;
  fingerprint(plan: Plan): Fingerprint;
  inputs(plan: Plan): Inputs;
  /** Those of these symbolic links whose contents a run needs, and would not get. Absent if it follows every link. */
  unfollowedLinks?(plan: Plan, links: readonly string[]): readonly string[];
  /** Absent if every file of the fingerprint reaches a machine. */
  readonly sideFiles?: SideFiles<Plan>;
  compare(baseline: Version<Plan>, candidate: Version<Plan>, folders: ProjectFolders): Compared;
  /**
   * The machines that the baseline lacks for the candidate. Absent if applying a revision creates
   * them.
   */
  newMachines?(baseline: Plan, candidate: Plan): NewMachines;
  /** Set if a run uses only some of the files that it gets. Splits the differences of such files. */
  changedParts?(baseline: Plan, candidate: Plan, files: readonly Difference[]): ChangedParts;
  /** Set if it provisions machines: the expected time to install a version, or 0 if it is cached, and to roll one out. */
  expectedTimes?(plan: Plan): Readonly<Record<'installMs' | 'rolloutMs', number>>;
  /** Named digests of all inputs, which are equal on every host with the same version. */
  shardParts(plan: Plan, identify: IdentifyImage): Promise<Readonly<Record<string, string>>>;
}

export interface Arriving<Plan extends DeploymentPlan> {
  /** The name by which steps refer to the revision. */
  readonly key: string;
  readonly plan: Plan;
  /** Whether a container of the run and one of the revision are, for example, both nodes of one system. */
  readonly haveSameRole: (old: string, next: string) => boolean;
}

export interface Room {
  /** The run's project, with the containers that the revision adds. */
  readonly project: UserProject;
  /** The id in the run of each container of the revision. A renamed one keeps its old id. */
  readonly ids: ReadonlyMap<string, string>;
}

export interface PlatformInit {
  /** Its options of `blackstart init`, with their help. Each may be repeated. */
  readonly flags: Readonly<Record<string, string>>;
  /**
   * Whether these paths belong to this platform. Absent for the default platform, which gets all
   * other paths.
   */
  owns?(paths: readonly string[], flags: OwnOptions): boolean;
  /**
   * The option that lists the services. Set if only running machines show their services, so that
   * `init` cannot guess them.
   */
  readonly servicesKey?: string;
  /** The limit that `init` proposes for the downtime after a blackout, if the usual one is too short. */
  readonly blackoutSeconds?: number;
  propose(paths: readonly string[], flags: OwnOptions): Proposal;
  /** Matches the text of a script that acts on running services. */
  readonly script?: RegExp;
}

/** A platform's own options for the user's files, and their lines of blackstart.yaml. */
export interface Proposal {
  readonly options: OwnOptions;
  readonly project: UserProject;
  readonly sourceLines: readonly string[];
  readonly machineLines: readonly string[];
  readonly accept?: readonly ProposedPatterns[];
}

/** Entries of `gate.accept`, with their comment. */
export interface ProposedPatterns {
  readonly about: string;
  readonly patterns: readonly string[];
}
