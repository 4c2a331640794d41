import { createHash } from 'node:crypto';
import { basename, dirname, join, relative } from 'node:path';
import type { Difference } from '../../core/user-files/difference.ts';
import {
  contentsDigest,
  type MountedFile,
  permissionsOf,
} from '../../core/user-files/mounted-files.ts';
import { isWithin } from '../../core/user-files/paths.ts';
import type { DeploymentPlan } from './plan.ts';

/** Everything that determines a project's services except their images, wherever the project lies. */
export interface Fingerprint {
  /** The resolved project, with relative paths and without its name. */
  readonly project: Readonly<Record<string, Readonly<Record<string, object>>>>;
  /** By path. */
  readonly files: ReadonlyMap<string, MountedFile>;
}

/** Everything outside Blackstart that a project is made from. Paths are as the project names them. */
export interface Inputs {
  /** The files that its platform reads to resolve it. */
  readonly definitions: readonly string[];
  /** Those, and every other file or folder. A mounted one may not exist. */
  readonly paths: readonly string[];
  /** Those whose text no report may show. */
  readonly secretFiles: readonly string[];
  /** What it fetches: the images that it does not build, and remote repositories. */
  readonly remote: readonly string[];
  /** The patterns by which it takes images from this host, each with its test of a tag. */
  readonly imagePatterns?: ReadonlyMap<string, (tag: string) => boolean>;
  /** What it takes from this shell, by its name in reports, such as `$TAG`. A value may be unset, or a secret. */
  readonly fromShell?: ReadonlyMap<string, string | undefined>;
}

export interface Version<Plan> {
  readonly plan: Plan;
  readonly inputs: Inputs;
}

/** How the definitions of two versions differ. The gate compares their files itself. */
export interface Compared {
  /** The baseline's fingerprint, with its paths as the candidate would have them. */
  readonly before: Fingerprint;
  readonly differences: readonly Difference[];
  readonly changesRuns: boolean;
  /** The differences in services that no run starts, except those in `known`. */
  notStarted?(known: readonly Difference[]): readonly Difference[];
}

/**
 * For a platform that copies all files of a project: what it knows about their use without a run.
 */
export interface SideFiles<Plan> {
  /**
   * The documentation, tests, tool settings and files matching `patterns` that neither the project
   * nor the `texts` refer to. Paths are as in a `Difference`.
   */
  unused(
    plan: Plan,
    more: Readonly<Record<'patterns' | 'texts', readonly string[]>>,
  ): readonly string[];
  /** If two texts of a file differ in only one setting, and no run uses that setting: its name. */
  unusedSetting(path: string, before: string, after: string): string | undefined;
}

/** What the machines of a baseline lack for a candidate. */
export interface NewMachines {
  readonly names: readonly string[];
  /** The options of a topology that add them as blank machines, and new disks as blank ones. */
  readonly options: Readonly<Record<string, unknown>>;
  /** The baseline's machines that get another address, as `db3 at 10.0.0.14`. */
  readonly moved: readonly string[];
}

/** A git revision in a folder of its own. */
export interface Checkout {
  /** The counterpart of the given folder. */
  readonly folder: string;
  readonly commit: string;
  /** The top of the work tree, and its counterpart. */
  readonly top: string;
  readonly copy: string;
  /** The paths from the top that the revision lacks, and that it got from the work tree. */
  readonly borrowed: readonly string[];
  /** The absolute paths of those among them that are symbolic links into the work tree. */
  readonly links: readonly string[];
  /** The submodules that are empty, because this clone lacks their commit. */
  readonly absent: readonly string[];
}

/** Where the two versions of a project lie: the folders of their blackstart.yaml, as absolute paths. */
export interface ProjectFolders {
  readonly baseline: string;
  readonly candidate: string;
  /** If the baseline is a git revision. */
  readonly checkout?: Checkout | undefined;
}

/** The path in one folder that corresponds to a path in the other. A path far from both stays as it is. */
export function counterpart(path: string, folder: string, other: string): string {
  const [from, to] = rootsOf(folder, other);
  return isWithin(path, from) ? join(to, relative(from, path)) : path;
}

/** Two folders without their common ending, because a project may use `../images`. */
export function rootsOf(one: string, other: string): readonly [string, string] {
  const parents = [dirname(one), dirname(other)] as const;
  return basename(one) === basename(other) && !parents.includes('/')
    ? rootsOf(...parents)
    : [one, other];
}

/** Equal for two projects that are the same. */
export function projectDigest(plan: DeploymentPlan, { project, files }: Fingerprint): string {
  const contents = [...files].map(([path, file]) => [
    path,
    permissionsOf(file),
    contentsDigest(file),
  ]);
  return digestOf([project, contents, plan.containers, plan.reachable]);
}

export const digestOf = (value: unknown): string =>
  createHash('sha256')
    .update(JSON.stringify([value]))
    .digest('hex')
    .slice(0, 12);
