import { wouldBeBorrowed } from '../../../clusters/project/revision.ts';
import { type MountedFile, textOf } from '../../../core/user-files/mounted-files.ts';
import { isWithin, realPlace } from '../../../core/user-files/paths.ts';
import { inOriginal } from '../../../model/deployment/copy-of.ts';
import type { Checkout } from '../../../model/deployment/versions.ts';

/**
 * The text that the gate's diff may show of each of these files. Masking cannot find a secret that has no name beside it,
 * so a file that may hold one has no text.
 */
export function shownTexts(
  files: readonly MountedFile[],
  secretFiles: readonly string[],
  checkout: Checkout | undefined,
): (file: MountedFile | undefined) => string | undefined {
  const paths = files.filter(({ stats }) => stats.isFile()).map(({ path }) => path);
  const hidden = new Set([...secretFiles, ...(checkout ? notInGit(paths, checkout) : [])]);
  return (file) => {
    const text = file === undefined || hidden.has(file.path) ? undefined : textOf(file);
    return text === undefined || CREDENTIAL.test(text) ? undefined : text;
  };
}

/** A private key, whose first line a hunk may lack, or a single word such as a password. */
const CREDENTIAL = /PRIVATE KEY-----|^[^\s=]+=*\s*$/;

/** The paths that git ignores, or that lead out of the repository. */
function notInGit(paths: readonly string[], checkout: Checkout): readonly string[] {
  const { copy, top } = checkout;
  const placeOf = (path: string): string => realPlace(inOriginal(realPlace(path), [copy, top]));
  const inside = new Set(paths.map(placeOf).filter((place) => isWithin(place, top)));
  const own = inside.difference(new Set(wouldBeBorrowed([...inside], checkout)));
  return paths.filter((path) => !own.has(placeOf(path)));
}
