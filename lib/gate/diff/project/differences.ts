import { stringify } from 'yaml';
import { changedTree } from '../../../core/user-files/changed-tree.ts';
import type { Difference } from '../../../core/user-files/difference.ts';
import {
  contentsDigest,
  type MountedFile,
  permissionsOf,
  textOf,
} from '../../../core/user-files/mounted-files.ts';
import { PROJECT_FILE } from '../../../core/user-files/project-file.ts';
import {
  counterpart,
  type Fingerprint,
  type Inputs,
  type ProjectFolders,
} from '../../../model/deployment/versions.ts';
import type { Scenario } from '../../../model/scenario/scenario.ts';
import type { Deployment } from '../../../platforms/index.ts';
import { neverJoined } from '../../../run/preflight/check-members.ts';
import { type AcceptPattern, withAccepted } from '../accept.ts';
import type { Arm } from '../arms.ts';
import { compareStates } from '../changed-paths.ts';
import { type Change, changeWriter } from '../patches.ts';
import { withoutSecretFiles } from './secret-files.ts';
import { sharedInputs } from './shared-inputs.ts';

/** One arm of a gate on a user's deployment. */
export interface ProjectArm extends Deployment {
  /** The digest of each service's image. */
  readonly images: ReadonlyMap<string, string>;
}

export interface ProjectDifferences {
  readonly differences: readonly Difference[];
  readonly changes: readonly Change[];
  /** Whether the runs of the two arms get anything different. */
  readonly changesRuns: boolean;
  /** The mounted or copied files that differ, without the accepted ones that no run uses. */
  readonly files: readonly string[];
  /** Whether the text of a file with definitions or variables differs, whatever its effect. */
  readonly isEdited: boolean;
  /** Of each topology. */
  readonly inputs: readonly Readonly<Record<Arm, Inputs>>[];
}

/**
 * Everything that differs between two versions of a project: the resolved project, the mounted files,
 * the images, and what no run starts. What they share is listed too. No file is interpreted.
 */
export function projectDifferences(
  baseline: ProjectArm,
  candidate: ProjectArm,
  folders: ProjectFolders,
  acceptance: Acceptance = {},
): ProjectDifferences {
  const { platform } = candidate;
  const inputs = {
    baseline: platform.inputs(baseline.plan),
    candidate: platform.inputs(candidate.plan),
  };
  const inProject = platform.compare(
    { plan: baseline.plan, inputs: inputs.baseline },
    { plan: candidate.plan, inputs: inputs.candidate },
    folders,
  );
  const [before, after] = [inProject.before, platform.fingerprint(candidate.plan)];
  const write = changeWriter([...baseline.plan.secrets, ...candidate.plan.secrets]);
  const changeOf = (path: string, old: string | undefined, now: string | undefined): Change =>
    write({ system: 'project', path, before: old, after: now });
  const images = [...candidate.images].flatMap(([service, now]) => {
    const old = baseline.images.get(service) ?? now;
    return old === now
      ? []
      : exercised({ file: `the image of ${service}`, change: `${old} -> ${now}` });
  });
  const changed = changedFiles(before, after, folders);
  const accepted = acceptedSideFiles(changed, [baseline, candidate], acceptance);
  const files = changed.filter(({ path }) => !accepted.some(({ file }) => file === path));
  const secrets = [...inputs.baseline.secretFiles, ...inputs.candidate.secretFiles];
  const known = [
    ...inProject.differences,
    ...images,
    ...accepted,
    ...files.map(({ path, change }) => ({
      ...exercised({ file: path, change }),
      ...(platform.changedParts && { reason: 'if the playbooks use it, which the runs will show' }),
    })),
  ];
  return {
    differences: [
      ...known,
      ...(inProject.notStarted?.(known) ?? []),
      ...sharedInputs(inputs, folders),
    ],
    changesRuns: inProject.changesRuns || images.length + files.length > 0,
    files: files.map(({ path }) => path),
    isEdited: inputs.candidate.definitions.some(
      (path) =>
        changedTree(counterpart(path, folders.candidate, folders.baseline), path).length > 0,
    ),
    inputs: [inputs],
    changes: [
      ...(inProject.differences.length === 0
        ? []
        : [changeOf('resolved.yaml', yamlOf(before), yamlOf(after))]),
      ...withoutSecretFiles(files, secrets, folders).flatMap(({ path, old, now }) => {
        const [was, is] = [old && textOf(old), now && textOf(now)];
        return was === is ? [] : changeOf(path, was, is);
      }),
    ],
  };
}

export const exercised = (
  difference: Pick<Difference, 'file' | 'setting' | 'change'>,
): Difference => ({
  ...difference,
  status: 'exercised',
  reason: 'the runs start the project as it is',
});

/**
 * Each value is on one line, so that a secret is masked as a whole. The digest of a secret would
 * allow a guess at it.
 */
const yamlOf = ({ project }: Fingerprint): string =>
  stringify(project, {
    lineWidth: 0,
    blockQuote: false,
    doubleQuotedMinMultiLineLength: Number.MAX_SAFE_INTEGER,
  }).replaceAll(/, sha256 [\da-f]{12}\b/g, '');

function changedFiles(
  before: Fingerprint,
  after: Fingerprint,
  { checkout }: ProjectFolders,
): readonly ChangedFile[] {
  // Owners are not compared with a checkout: git does not record them, and only root could copy them.
  const shown = (file: MountedFile): string =>
    checkout === undefined ? permissionsOf(file) : permissionsOf(file).replace(/ \d+:\d+$/, '');
  const statesOf = ({ files }: Fingerprint) =>
    new Map(
      [...files]
        // A checkout has no data of git, such as the file `.git` of a submodule.
        .filter(([key]) => !/\/\.git(\/|$)/.test(key))
        // These have no contents, and come and go with the programs that use them.
        .filter(([, { stats }]) => !stats.isSocket() && !stats.isFIFO())
        .map(([key, file]) => [
          key,
          { file, content: contentsDigest(file), permissions: shown(file) },
        ]),
    );
  return compareStates(statesOf(before), statesOf(after))
    .toSorted((one, other) => (one.key < other.key ? -1 : 1))
    .map(({ key, old, now, edit, permissions }) => ({
      path: key.replace(/^\.\/(?=.)/, ''),
      old: old?.file,
      now: now?.file,
      change: [edit ?? [], permissions ?? []].flat().join(', '),
    }));
}

interface ChangedFile {
  readonly path: string;
  readonly change: string;
  readonly old: MountedFile | undefined;
  readonly now: MountedFile | undefined;
}

interface Acceptance {
  readonly accept?: readonly AcceptPattern[] | undefined;
  /** The settings of the scenarios' steps, which may name files. */
  readonly steps?: readonly string[];
}

/** The changed files that need no run: they are accepted, and neither version uses them. */
function acceptedSideFiles(
  files: readonly ChangedFile[],
  [baseline, candidate]: readonly [Deployment, Deployment],
  { accept = [], steps = [] }: Acceptance,
): readonly Difference[] {
  const { sideFiles } = candidate.platform;
  if (sideFiles === undefined || accept.length === 0 || files.length === 0) return [];
  // Only the baseline's `gate.accept` can declare a file as unused. `--accept '*'` must not.
  const patterns = accept.flatMap((one) =>
    typeof one !== 'string' && 'ofBaseline' in one ? one.ofBaseline : [],
  );
  const unusedIn = ({ plan }: Deployment) =>
    new Set(sideFiles.unused(plan, { patterns, texts: steps }));
  const [before, after] = [unusedIn(baseline), unusedIn(candidate)];
  return files
    .flatMap(({ path, change, old, now }): Difference | [] => {
      const about = { file: path, change, status: 'not judged', reason: 'no run uses it' } as const;
      if ((!old || before.has(path)) && (!now || after.has(path))) return about;
      const [was, is] = [old && textOf(old), now && textOf(now)];
      const setting = was && is && sideFiles.unusedSetting(path, was, is);
      return setting ? { ...about, setting } : [];
    })
    .map((one) => withAccepted(one, accept))
    .filter(({ status }) => status === 'accepted');
}

/**
 * The hosts and services of `heldBack` that no scenario starts. A change may affect only them, so
 * they are not judged.
 */
export function neverStarted(
  scenarios: readonly Pick<Scenario, 'setup' | 'schedule' | 'topology'>[],
): readonly Difference[] {
  const [first = [], ...others] = scenarios.map(neverJoined);
  const names = first.filter((name) => others.every((own) => own.includes(name)));
  if (names.length === 0) return [];
  const widest = names.filter((name) => !names.some((machine) => name.startsWith(`${machine}/`)));
  return [
    {
      file: PROJECT_FILE,
      setting: 'heldBack',
      change: widest.join(', '),
      status: 'not judged',
      reason:
        'no scenario of this gate has a `join` for it, so no run shows what the change does to it',
    },
  ];
}
