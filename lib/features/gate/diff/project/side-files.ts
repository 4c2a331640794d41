import type { Difference } from '../../../../core/user-files/difference.ts';
import { type MountedFile, textOf } from '../../../../core/user-files/mounted-files.ts';
import type { Deployment } from '../../../../platforms/index.ts';
import { type AcceptPattern, withAccepted } from '../accept.ts';

export interface ChangedFile {
  readonly path: string;
  readonly change: string;
  readonly old: MountedFile | undefined;
  readonly now: MountedFile | undefined;
}

export interface Acceptance {
  readonly accept?: readonly AcceptPattern[] | undefined;
  /** The settings of the scenarios' steps, which may name files. */
  readonly steps?: readonly string[];
}

/** The changed files that need no run: they are accepted, and neither version uses them. */
export function acceptedSideFiles(
  files: readonly ChangedFile[],
  [baseline, candidate]: readonly [Deployment, Deployment],
  { accept = [], steps = [] }: Acceptance,
): readonly Difference[] {
  const { sideFiles } = candidate.platform;
  if (sideFiles === undefined || accept.length === 0 || files.length === 0) return [];
  // `--accept '*'` is no statement that a file is unused.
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
