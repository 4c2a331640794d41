import { relative } from 'node:path';
import { missingFiles } from '../../../configuration/apply/missing-files.ts';
import type { Files } from '../../../configuration/files.ts';
import type { Layer } from '../../../configuration/read/layer.ts';
import type { Difference } from '../../../core/user-files/difference.ts';
import { type ChangedPath, changedPaths, pathKey } from './changed-paths.ts';
import { copiesOf } from './user-files.ts';

/**
 * No server reads these files. A README in a subfolder is not included, because an `include *` may
 * match it.
 */
const DOCUMENTATION = /^(etc\/)?README[^/]*$|(^|\/)\.git(ignore|attributes|keep)$/i;

interface Folders {
  readonly candidate: Layer;
  /** Undefined if the candidate is compared with the scenarios' own files. */
  readonly baseline: Layer | undefined;
  /** The texts of the baseline. */
  readonly known: Files;
}

/**
 * Every file that differs, judged as a whole. A file whose settings are compared one by one gets
 * the status `same meaning`, unless `inFiles` has a difference for it.
 */
export function fileDifferences(
  { candidate, baseline, known }: Folders,
  inFiles: readonly Difference[],
): readonly Difference[] {
  const listed = new Set(inFiles.map(({ file }) => pathKey(file)));
  const paths = changedPaths(candidate, baseline);
  const hasListedSiblings = ({ file }: ChangedPath, layer = candidate): boolean => {
    const kind = layer.files.find((one) => copiesOf(layer, one).includes(file))?.kind;
    return [candidate, layer].some((side) =>
      side.files
        .filter((one) => one.kind === kind)
        .some((one) => copiesOf(side, one).some((path) => listed.has(pathKey(path)))),
    );
  };
  const relocated = baseline === undefined ? [] : relocatedFiles(candidate, baseline, paths);
  return paths.flatMap(({ permissions, ...path }): Difference[] => {
    const layer = path.change === 'removed' ? baseline : candidate;
    if (DOCUMENTATION.test(path.file) && layer?.read.includes(path.file) !== true) {
      return [{ ...path, status: 'harmless', reason: 'no server reads this file' }];
    }
    if (permissions !== undefined) {
      const reason = 'runs set their own file permissions';
      return [{ file: path.file, change: permissions, status: 'not judged', reason }];
    }
    const reason = relocated.includes(path.file)
      ? 'the file was moved, or a machine was added or removed'
      : whyNotJudged(path, candidate, baseline);
    if (reason !== undefined) return [{ ...path, status: 'not judged', reason }];
    if (listed.has(pathKey(path.file))) return [];
    const given = candidate.files.find((one) => copiesOf(candidate, one).includes(path.file));
    const before = given && known.get(`${given.system}/${given.name}`);
    // The baseline may have the same file at another path.
    if (path.change === 'added' && before !== undefined && before === given?.text) return [];
    // A file that is added, removed or renamed may change settings in the other files of its program.
    if (path.change !== 'changed' && before === undefined && hasListedSiblings(path, layer))
      return [];
    const change = before === undefined ? path.change : 'changed';
    const same = 'only comments, spelling, defaults or overridden values differ';
    return [{ file: path.file, change, status: 'same meaning', reason: same }];
  });
}

function whyNotJudged(
  { file, change }: ChangedPath,
  candidate: Layer,
  baseline: Layer | undefined,
): string | undefined {
  if (change === 'not readable') return 'the file cannot be compared';
  const layer = change === 'removed' ? baseline : candidate;
  if (layer?.read.includes(file) !== true) return 'no run uses this file';
  if (change === 'removed') {
    const { gone } = missingFiles(layer.files, candidate.files);
    const isGone = gone.some((one) => copiesOf(layer, one).includes(file));
    // An included file is compared as lines of the file that includes it.
    const isPart = !layer.files.some((one) => copiesOf(layer, one).includes(file));
    return isGone || isPart ? undefined : 'no run tests the removal of this file';
  }
  const savedOf = (of: Layer | undefined): string | undefined =>
    of?.files.find(({ path }) => pathKey(relative(of.folder, path)) === pathKey(file))?.saved;
  const isSavedOtherwise =
    savedOf(candidate) !== undefined && savedOf(candidate) !== savedOf(baseline);
  return isSavedOtherwise ? 'the file has a byte order mark, which is removed for runs' : undefined;
}

/**
 * Files with the same name but a different path in two full copies. It is unknown whether their
 * product still reads them.
 */
function relocatedFiles(
  candidate: Layer,
  baseline: Layer,
  paths: readonly ChangedPath[],
): readonly string[] {
  const pathsWith = (how: ChangedPath['change']): readonly string[] =>
    paths.filter(({ change }) => change === how).map(({ file }) => file);
  const [added, removed] = [pathsWith('added'), pathsWith('removed')];
  return candidate.files.flatMap((file) => {
    const [before, after] = [copiesOf(baseline, file), copiesOf(candidate, file)];
    const lost = before.filter((path) => removed.includes(path));
    const isMoved = lost.length > 0 || (before.length > 0 && after.length > before.length);
    return isMoved ? [...lost, ...after.filter((path) => added.includes(path))] : [];
  });
}
