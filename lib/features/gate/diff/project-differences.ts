import { relative } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { stringify } from 'yaml';
import type { Difference } from '../../../configuration/changes/difference.ts';
import type { ComposePlan } from '../../../core/cluster/compose-plan.ts';
import {
  type Fingerprint,
  fingerprintOf,
  ownNaming,
  permissionsOf,
} from '../../../platforms/compose/project/fingerprint.ts';
import { inputsOf } from '../../../platforms/compose/project/inputs.ts';
import {
  contentsDigest,
  type MountedFile,
  textOf,
} from '../../../platforms/compose/project/mounted-files.ts';
import type { PlacementOptions } from '../../../platforms/compose/project/placement.ts';
import { projectOf, unescaped } from '../../../platforms/compose/project/project.ts';
import { type Change, patchWriter } from './patches.ts';
import { changedTree } from './project/changed-tree.ts';
import { counterpart, namingLike, type ProjectFolders } from './project/folders.ts';
import { notStarted } from './project/not-started.ts';
import { resolvedDifferences } from './project/resolved-keys.ts';
import { sharedInputs } from './project/shared-inputs.ts';

/** One arm of a gate on a Compose project. */
export interface ProjectArm {
  readonly plan: ComposePlan;
  /** The id of each service's image. */
  readonly images: ReadonlyMap<string, { readonly id: string }>;
  readonly placement: PlacementOptions;
}

export interface ProjectDifferences {
  readonly differences: readonly Difference[];
  readonly changes: readonly Change[];
  /** Whether the runs of the two arms get anything different. */
  readonly changesRuns: boolean;
  /** The Compose files and files with variables whose text differs, whatever its effect. */
  readonly edited: readonly string[];
}

/**
 * Everything that differs between two versions of a project: the resolved project, the mounted files,
 * the images, and what no run starts. What they share is listed too. No file is interpreted.
 */
export function projectDifferences(
  baseline: ProjectArm,
  candidate: ProjectArm,
  folders: ProjectFolders,
): ProjectDifferences {
  const versionOf = ({ plan, placement }: ProjectArm) => ({
    source: plan.source,
    project: projectOf(plan),
    placement,
    inputs: inputsOf(plan),
  });
  const versions = { baseline: versionOf(baseline), candidate: versionOf(candidate) };
  const naming = namingLike(versions.candidate, folders);
  const [before, after] = [fingerprintOf(baseline.plan, naming), fingerprintOf(candidate.plan)];
  const patchOf = patchWriter([...baseline.plan.secrets, ...candidate.plan.secrets]);
  const changeOf = (path: string, old: string | undefined, now: string | undefined): Change => ({
    system: 'project',
    path,
    patch: patchOf({
      path,
      from: old === undefined ? '/dev/null' : `baseline/${path}`,
      before: old ?? '',
      after: now ?? '',
    }),
  });
  const inProject = resolvedDifferences(
    { ...versions.baseline, naming },
    { ...versions.candidate, naming: ownNaming(candidate.plan.source) },
  );
  const images = [...candidate.images].flatMap(([service, { id }]) => {
    const old = baseline.images.get(service)?.id ?? id;
    return old === id
      ? []
      : exercised({
          file: `the image of ${service}`,
          change: `${old.slice(7, 19)} -> ${id.slice(7, 19)}`,
        });
  });
  const files = changedFiles(before, after);
  const secrets = [baseline, candidate]
    .flatMap(({ plan }) => Object.values(projectOf(plan).secrets))
    .map(({ file = '' }) => unescaped(file));
  const shownText = (file: MountedFile | undefined) =>
    file === undefined || secrets.includes(file.path) || isKey(file) ? undefined : textOf(file);
  const known = [
    ...inProject.differences,
    ...images,
    ...files.map(({ path, change }) => exercised({ file: path, change })),
  ];
  const inputs = { baseline: versions.baseline.inputs, candidate: versions.candidate.inputs };
  return {
    differences: [
      ...known,
      ...changedPasswords(baseline.plan, candidate.plan),
      ...notStarted({ ...versions, folders, known }),
      ...sharedInputs(inputs, folders),
    ],
    changesRuns: inProject.changesRuns || images.length + files.length > 0,
    edited: inputs.candidate.definitions
      .flatMap((path) => changedTree(counterpart(path, folders.candidate, folders.baseline), path))
      .map(({ path }) => relative(folders.candidate, path)),
    changes: [
      ...(inProject.differences.length === 0
        ? []
        : [changeOf('resolved.yaml', yamlOf(before), yamlOf(after))]),
      ...files.flatMap(({ path, old, now }) =>
        shownText(old) === shownText(now) ? [] : changeOf(path, shownText(old), shownText(now)),
      ),
    ],
  };
}

/** Servers store a password at their first start, and a run has no earlier start. */
const changedPasswords = (baseline: ComposePlan, candidate: ComposePlan): readonly Difference[] =>
  [...candidate.passwords]
    .filter(([system, own]) => !isDeepStrictEqual(baseline.passwords.get(system) ?? own, own))
    .map(([system]) => ({
      file: `the password of ${system}`,
      change: 'changed',
      status: 'not judged',
      reason: 'runs start with empty volumes, and yours may hold the old one',
    }));

export const exercised = (
  difference: Pick<Difference, 'file' | 'setting' | 'change'>,
): Difference => ({
  ...difference,
  status: 'exercised',
  reason: 'the runs start the project as it is',
});

/** Each value is on one line, so that a secret is masked as a whole. */
const yamlOf = ({ project }: Fingerprint): string =>
  stringify(project, {
    lineWidth: 0,
    blockQuote: false,
    doubleQuotedMinMultiLineLength: Number.MAX_SAFE_INTEGER,
  });

/** A part of a diff may lack the first line of a key, by which it would be masked. */
const isKey = (file: MountedFile): boolean => /PRIVATE KEY-----/.test(textOf(file) ?? '');

interface ChangedFile {
  readonly path: string;
  readonly change: string;
  readonly old: MountedFile | undefined;
  readonly now: MountedFile | undefined;
}

function changedFiles(before: Fingerprint, after: Fingerprint): readonly ChangedFile[] {
  return [...new Set([...before.files.keys(), ...after.files.keys()])].toSorted().flatMap((key) => {
    // A checkout has no data of git, such as the file `.git` of a submodule.
    if (/\/\.git(\/|$)/.test(key)) return [];
    const [old, now] = [before.files.get(key), after.files.get(key)];
    const path = key.replace(/^\.\/(?=.)/, '');
    if (old === undefined || now === undefined)
      return { path, old, now, change: old === undefined ? 'added' : 'removed' };
    const changes = [
      ...(contentsDigest(old) === contentsDigest(now) ? [] : ['changed']),
      ...(permissionsOf(old) === permissionsOf(now)
        ? []
        : [`permissions ${permissionsOf(old)} -> ${permissionsOf(now)}`]),
    ];
    return changes.length === 0 ? [] : { path, old, now, change: changes.join(', ') };
  });
}
