import { isDeepStrictEqual } from 'node:util';
import { stringify } from 'yaml';
import { type Fingerprint, fingerprintOf, permissionsOf } from '../../compose/fingerprint.ts';
import { contentsDigest, type MountedFile, textOf } from '../../compose/mounted-files.ts';
import { projectOf, unescaped } from '../../compose/project.ts';
import type { Difference } from '../../configuration/compare/difference.ts';
import type { ComposePlan } from '../../core/cluster/compose-plan.ts';
import { type Change, patchWriter } from './patches.ts';

/** One arm of a gate on a Compose project. */
export interface ProjectArm {
  readonly plan: ComposePlan;
  /** The id of each service's image. */
  readonly images: ReadonlyMap<string, { readonly id: string }>;
  /** The options of its topology, without the paths of its files. */
  readonly options: Readonly<Record<string, unknown>>;
}

export interface ProjectDifferences {
  readonly differences: readonly Difference[];
  readonly changes: readonly Change[];
}

const PROJECT = 'the resolved project';

/**
 * Everything that differs between two versions of a project: the resolved project, the mounted files,
 * the images, and the way it is tested. Nothing is interpreted, so each difference is run.
 */
export function projectDifferences(
  baseline: ProjectArm,
  candidate: ProjectArm,
): ProjectDifferences {
  const [before, after] = [fingerprintOf(baseline.plan), fingerprintOf(candidate.plan)];
  const patchOf = patchWriter([...baseline.plan.secrets, ...candidate.plan.secrets]);
  const changeOf = (path: string, old: string | undefined, now: string | undefined): Change => ({
    ...{ system: 'project', path },
    patch: patchOf({
      path,
      from: old === undefined ? '/dev/null' : `baseline/${path}`,
      before: old ?? '',
      after: now ?? '',
    }),
  });
  const inProject = changedKeys(before.project, after.project, 3).map(([setting, change]) =>
    exercised({ file: PROJECT, setting, change }),
  );
  const inOptions = changedKeys(baseline.options, candidate.options, 3).map(([setting, change]) =>
    exercised({ file: 'the topology', setting, change }),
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
  return {
    differences: [
      ...inProject,
      ...inOptions,
      ...images,
      ...files.map(({ path, change }) => exercised({ file: path, change })),
    ],
    changes: [
      ...(inProject.length === 0 ? [] : [changeOf('resolved.yaml', yamlOf(before), yamlOf(after))]),
      ...files.flatMap(({ path, old, now }) =>
        shownText(old) === shownText(now) ? [] : changeOf(path, shownText(old), shownText(now)),
      ),
    ],
  };
}

const exercised = (difference: Pick<Difference, 'file' | 'setting' | 'change'>): Difference => ({
  ...{ ...difference, status: 'exercised', reason: 'the runs start the project as it is' },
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

/** The paths of the keys that differ, down to a depth. Values are left out, because they may be secret. */
function changedKeys(
  before: unknown,
  after: unknown,
  depth: number,
): readonly (readonly [path: string, change: string])[] {
  if (isDeepStrictEqual(before, after)) return [];
  if (depth === 0 || !isMap(before) || !isMap(after)) {
    return [['', before === undefined ? 'added' : after === undefined ? 'removed' : 'changed']];
  }
  return [...new Set([...Object.keys(before), ...Object.keys(after)])].flatMap((key) =>
    changedKeys(before[key], after[key], depth - 1).map(
      ([path, change]) => [path === '' ? key : `${key}.${path}`, change] as const,
    ),
  );
}

const isMap = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

interface ChangedFile {
  readonly path: string;
  readonly change: string;
  readonly old: MountedFile | undefined;
  readonly now: MountedFile | undefined;
}

function changedFiles(before: Fingerprint, after: Fingerprint): readonly ChangedFile[] {
  return [...new Set([...before.files.keys(), ...after.files.keys()])].toSorted().flatMap((key) => {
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
