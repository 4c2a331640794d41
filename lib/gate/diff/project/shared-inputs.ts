import { existsSync, realpathSync } from 'node:fs';
import { join, relative, resolve } from 'node:path';
import { changedTree } from '../../../core/user-files/changed-tree.ts';
import type { Difference } from '../../../core/user-files/difference.ts';
import { isWithin, realPlace } from '../../../core/user-files/paths.ts';
import { PROJECT_FILE } from '../../../core/user-files/project-file.ts';
import { fullName } from '../../../model/cluster/image-name.ts';
import type { Inputs, ProjectFolders } from '../../../model/deployment/versions.ts';
import type { Arm } from '../arms.ts';

/** The `change` of a shared input. */
export const SHARED = 'used by both versions';

type ByArm<T> = Readonly<Record<Arm, T>>;

interface Places {
  /** The real path of the folder that holds an arm's own files. */
  readonly trees: ByArm<string>;
  /** The real paths of an arm's inputs. */
  readonly paths: ByArm<readonly string[]>;
  readonly folders: ProjectFolders;
  /** A path as reports name it. */
  readonly near: (path: string) => string;
}

/**
 * The inputs that both versions get from the same place, such as an untracked `.env` or an image
 * tag. Only this host's record can show that such an input has changed. A file that one version
 * takes from the other's folder is not judged, if the two copies differ.
 */
export function sharedInputs(
  inputs: ByArm<Inputs>,
  folders: ProjectFolders,
): readonly Difference[] {
  const { checkout } = folders;
  const home = realpathSync(folders.candidate);
  const realPaths = (arm: Arm) =>
    [join(folders[arm], PROJECT_FILE), ...inputs[arm].paths].map((path) => realPlace(path));
  const trees = {
    baseline: checkout?.copy ?? realpathSync(folders.baseline),
    candidate: checkout?.top ?? home,
  };
  const places: Places = {
    trees,
    folders,
    paths: { baseline: realPaths('baseline'), candidate: realPaths('candidate') },
    near: (path) => (isWithin(path, trees.candidate) ? relative(home, path) || '.' : path),
  };
  return [
    ...ofOtherArm('baseline', 'candidate', places),
    ...ofOtherArm('candidate', 'baseline', places),
    ...notCheckedOut(places),
    ...borrowed(inputs.baseline, places).map((path) =>
      sharedInput(places.near(path), 'git does not track it'),
    ),
    ...ofNeither(places).map((path) => sharedInput(path, 'it lies outside both versions')),
    ...inputs.candidate.remote
      .filter((one) => !/@sha256:|^sha256:|#[0-9a-f]{40}\b/.test(one))
      .filter((one) => inputs.baseline.remote.map(fullName).includes(fullName(one)))
      // The address of a repository may have a token.
      .map((one) => sharedInput(one.replace(/\/\/[^/]*@/, '//'), 'the project does not build it')),
    ...inBoth(inputs, 'imagePatterns').map((one) =>
      sharedInput(one, 'the project does not build it'),
    ),
    ...inBoth(inputs, 'fromShell').map((one) => sharedInput(one, 'it comes from this shell')),
  ];
}

const inBoth = (
  { baseline, candidate }: ByArm<Inputs>,
  kind: 'imagePatterns' | 'fromShell',
): readonly string[] =>
  [...(candidate[kind]?.keys() ?? [])].filter((name) => baseline[kind]?.has(name));

export const sharedInput = (file: string, why: string): Difference => ({
  file,
  change: SHARED,
  status: 'shared',
  reason: `${why}, and this host has no record of what the baseline had`,
});

/** The version whose folder has this path. If one folder is inside the other, the inner one counts. */
const ownerOf = (path: string, { trees }: Places): Arm | undefined =>
  (['baseline', 'candidate'] as const)
    .filter((arm) => isWithin(path, trees[arm]))
    .toSorted((one, other) => trees[other].length - trees[one].length)[0];

/** An absolute path, a variable or a link may lead into the other version's folder. */
function ofOtherArm(arm: Arm, other: Arm, places: Places): readonly Difference[] {
  const { trees, paths, folders, near } = places;
  if (trees.baseline === trees.candidate) return [];
  return paths[arm]
    .filter((path) => ownerOf(path, places) === other)
    .flatMap((path) => {
      const inTree = (of: Arm) => join(trees[of], relative(trees[other], path));
      const isLinked = folders.checkout === undefined && realPlace(inTree(arm)) === path;
      if (isLinked) return sharedInput(near(inTree('candidate')), 'one version links to the other');
      return changedTree(inTree('baseline'), inTree('candidate')).map(
        (one): Difference => ({
          file: near(one.path),
          change: one.change,
          status: 'not judged',
          reason: `the ${arm} gets it from the ${other}'s folder, by an absolute path or a link; use a relative path`,
        }),
      );
    });
}

/** The baseline's inputs that are missing from its checkout: submodules, and files outside the repository. */
function notCheckedOut({ folders: { checkout }, paths, near }: Places): readonly Difference[] {
  if (checkout === undefined) return [];
  const { top, copy, absent } = checkout;
  const lacking = (path: string, reason: string): Difference => ({
    file: near(path),
    change: 'missing from the baseline',
    status: 'not judged',
    reason,
  });
  return [
    ...absent
      .filter((path) => overlaps(join(copy, path), paths.baseline).length > 0)
      .map((path) =>
        lacking(join(top, path), 'this clone lacks its commit of the submodule; fetch it'),
      ),
    ...paths.baseline
      .filter((path) => !isWithin(path, copy) && !existsSync(path))
      .map((path) => realPlace(resolve(top, relative(copy, path))))
      .filter((path) => existsSync(path) && paths.candidate.includes(path))
      .map((path) => lacking(path, 'a relative path leaves the repository; make it absolute')),
  ];
}

/** The untracked files that the baseline's checkout got from the work tree, and that it uses. */
function borrowed(named: Inputs, { folders: { checkout }, paths }: Places): readonly string[] {
  if (checkout === undefined) return [];
  const { top, copy } = checkout;
  // An ignored link to a tracked file is shared too, because it may have led elsewhere.
  const own = named.paths.filter((path) => isWithin(realPlace(path), copy));
  const used = [...new Set([...paths.baseline, ...own])].map((path) =>
    isWithin(path, copy) ? join(top, relative(copy, path)) : path,
  );
  return checkout.borrowed
    .flatMap((path) => overlaps(resolve(top, path), used))
    .filter((path) => existsSync(path));
}

function ofNeither(places: Places): readonly string[] {
  const outside = (arm: Arm) =>
    places.paths[arm].filter((path) => ownerOf(path, places) === undefined);
  const ofBaseline = outside('baseline');
  return outside('candidate')
    .flatMap((path) => overlaps(path, ofBaseline))
    .filter((path) => ownerOf(path, places) === undefined && existsSync(path));
}

/** What a path has in common with others: for each one above or below it, the lower of the two. */
const overlaps = (path: string, others: readonly string[]): readonly string[] =>
  others.flatMap((other) => (isWithin(path, other) ? path : isWithin(other, path) ? other : []));
