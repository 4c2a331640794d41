import { filteredAmong, topOf } from '../../../clusters/project/git.ts';
import { wouldBeBorrowed } from '../../../clusters/project/revision.ts';
import { type MountedFile, textOf } from '../../../core/user-files/mounted-files.ts';
import { isWithin, realPlace } from '../../../core/user-files/paths.ts';
import { inCopy, inOriginal } from '../../../model/deployment/copy-of.ts';
import { type ProjectFolders, rootsOf } from '../../../model/deployment/versions.ts';

type Versions = Readonly<Record<'old' | 'now', MountedFile | undefined>>;

/**
 * The changed files whose text the gate's diff may show. Masking cannot find a secret that has no name beside it, so a
 * file is left out if either of its versions may hold one.
 *
 * @param declared the files that the project itself treats as secret
 */
export function withoutSecretFiles<Changed extends Versions>(
  changed: readonly Changed[],
  declared: readonly string[],
  folders: ProjectFolders,
): readonly Changed[] {
  const filesOf = ({ old, now }: Versions): readonly MountedFile[] =>
    [old ?? [], now ?? []].flat().filter(({ stats }) => stats.isFile());
  const paths = changed.flatMap(filesOf).map(({ path }) => path);
  const secret = new Set([...declared, ...keptOutOfGit(paths, folders)]);
  const isSecret = (file: MountedFile): boolean =>
    secret.has(file.path) || CREDENTIAL.test(textOf(file) ?? '');
  return changed.filter((one) => !filesOf(one).some(isSecret));
}

/** A private key as PEM, whose first line a hunk may lack, or as JWK; or a single word, such as a password. */
const CREDENTIAL = /PRIVATE KEY-----|"kty" *:|^[^\s=]+=*\s*$/;

/** The paths that git ignores or encrypts in either version, and with a checkout also those outside the repository. */
function keptOutOfGit(
  paths: readonly string[],
  { baseline, candidate, checkout }: ProjectFolders,
): readonly string[] {
  const [old, now] = [realPlace(baseline), realPlace(candidate)];
  const roots = checkout ? ([checkout.copy, checkout.top] as const) : rootsOf(old, now);
  const placesOf = (path: string): readonly string[] =>
    [inCopy, inOriginal].map((moved) => realPlace(moved(realPlace(path), roots)));
  const places = paths.flatMap(placesOf);
  const kept = new Set([
    ...keptIn(now, places),
    ...(checkout ? filteredAmong(places, checkout.top, checkout.copy) : keptIn(old, places)),
  ]);
  const isOutside = (place: string): boolean =>
    checkout !== undefined && !roots.some((root) => isWithin(place, root));
  return paths.filter((path) => placesOf(path).some((one) => kept.has(one) || isOutside(one)));
}

/** If git ignores the whole folder, as it may a generated version, that says nothing about its files. */
function keptIn(folder: string, places: readonly string[]): readonly string[] {
  const top = topOf(folder);
  if (top === undefined || (top !== folder && wouldBeBorrowed([folder], top).length > 0)) return [];
  const inside = places.filter((place) => isWithin(place, top));
  return [...wouldBeBorrowed(inside, top), ...filteredAmong(inside, top)];
}
