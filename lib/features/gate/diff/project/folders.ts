import { basename, dirname, join, relative } from 'node:path';
import type { ComposeSource } from '../../../../core/cluster/compose-plan.ts';
import { isWithin } from '../../../../core/user-files/paths.ts';
import type { Naming } from '../../../../platforms/compose/project/fingerprint.ts';
import { hostPathsOf } from '../../../../platforms/compose/project/host-access.ts';
import { projectFolder } from '../../../../platforms/compose/project/program.ts';
import type { Project } from '../../../../platforms/compose/project/project.ts';
import type { Checkout } from '../../../../platforms/compose/project/revision.ts';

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
function rootsOf(one: string, other: string): readonly [string, string] {
  const parents = [dirname(one), dirname(other)] as const;
  return basename(one) === basename(other) && !parents.includes('/')
    ? rootsOf(...parents)
    : [one, other];
}

/**
 * Writes the baseline's paths as the candidate would have them, also within a value such as
 * `HOME=${PWD}`. A path that both name stays as it is.
 */
export function namingLike(
  { source, project }: { readonly source: ComposeSource; readonly project: Project },
  folders: ProjectFolders,
): Naming {
  const [from, to] = rootsOf(folders.baseline, folders.candidate);
  const texts = new Set<unknown>();
  JSON.stringify(project, (_, value: unknown) => texts.add(value) && value);
  const mounted = Object.values(project.services)
    .flatMap((service) => hostPathsOf(service, project))
    .filter((path) => isWithin(path, from));
  const root = new RegExp(`(?<![\\w.-])${RegExp.escape(from)}(?![\\w.-])`, 'g');
  return {
    folder: projectFolder(source),
    moved: (text) =>
      texts.has(text) || mounted.some((path) => isWithin(text, path))
        ? text
        : text.replace(root, () => to),
  };
}
