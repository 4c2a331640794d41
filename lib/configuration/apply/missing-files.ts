import type { Files } from '../files.ts';
import type { LayerFile } from '../read/layer.ts';
import type { Stack } from './overlay.ts';
import { isSameKind } from './reading-order.ts';

/**
 * The baseline files that a newer folder lacks. They stay if it is partial, and count as deleted if
 * it is complete.
 */
export interface MissingFiles {
  readonly stay: readonly LayerFile[];
  readonly gone: readonly LayerFile[];
}

/**
 * Decides which missing files were deleted. A folder is complete if it has at least half of a
 * product's files, and at least one of them unchanged. A folder with fewer files, or only changed
 * ones, is applied on top.
 */
export function missingFiles(
  older: readonly LayerFile[],
  newer: readonly LayerFile[],
): MissingFiles {
  const again = (one: LayerFile): LayerFile | undefined =>
    newer.find(({ system, name }) => one.system === system && one.name === name);
  const isWhole = (kind: LayerFile): boolean => {
    const all = older.filter((one) => isSameKind(one, kind));
    const given = all.filter((one) => again(one) !== undefined);
    const isSome = given.some((one) => again(one)?.text === one.text);
    return isSome && given.length >= all.length / 2;
  };
  const others = older.filter((one) => again(one) === undefined);
  return { stay: others.filter((one) => !isWhole(one)), gone: others.filter(isWhole) };
}

/** Removes deleted files, and restores the scenario's own files of the same kind. */
export function withoutFiles(
  gone: readonly LayerFile[],
  { files, places }: Stack,
  own: Files,
): Stack {
  const isOfTheirs = (path: string) =>
    gone.some(
      ({ system, kind }) =>
        path.startsWith(`${system}/`) && kind.inFolder.test(path.slice(system.length + 1)),
    );
  const names = gone.map(({ system, name }) => `${system}/${name}`);
  return {
    files: new Map([
      ...[...files].filter(([path]) => !isOfTheirs(path)),
      ...[...own].filter(([path]) => isOfTheirs(path)),
    ]),
    places: new Map([...places].filter(([path]) => !names.includes(path))),
  };
}
