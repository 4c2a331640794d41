import { relative } from 'node:path';
import { missingFiles } from '../../../configuration/apply/missing-files.ts';
import { inReadingOrder, textsLike } from '../../../configuration/apply/reading-order.ts';
import type { Layer, LayerFile } from '../../../configuration/read/layer.ts';
import type { Risks } from '../../../core/product/file-kind.ts';
import type { Difference } from '../../../core/user-files/difference.ts';

/**
 * New risks that runs cannot show even though they use the changed settings. These depend on
 * logins, clients or data that only the user's deployment has.
 */
export function newRisks(candidate: Layer, baseline: Layer | undefined): readonly Difference[] {
  if (baseline === undefined) return [];
  const before = inReadingOrder(baseline.files);
  const after = inReadingOrder(candidate.files, missingFiles(before, candidate.files).stay);
  const isChanged = ({ system, name, text }: LayerFile): boolean =>
    !before.some((one) => one.system === system && one.name === name && one.text === text);
  const files = candidate.files.toSorted(
    (one, other) => Number(isChanged(one)) - Number(isChanged(other)),
  );
  // A risk is listed under the last changed file of its program.
  const ofEachProgram = new Map(files.map((file) => [file.kind.program, file]));
  return [...ofEachProgram.values()].flatMap((file) => {
    const known = risksOf(file, before);
    return Object.entries(risksOf(file, after))
      .filter(([risk, is]) => is !== false && is !== known[risk])
      .map(
        ([risk]): Difference => ({
          file: relative(candidate.folder, file.path),
          change: risk,
          status: 'not judged',
          reason: 'it depends on parts of your deployment that runs do not have',
        }),
      );
  });
}

const risksOf = (file: LayerFile, files: readonly LayerFile[]): ReturnType<Risks> =>
  file.kind.risks?.(file.kind.read(textsLike(file, files)).settings) ?? {};
