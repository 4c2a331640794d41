import { existsSync, realpathSync } from 'node:fs';
import { dirname, isAbsolute, join, relative, resolve } from 'node:path';
import {
  type InputState,
  inputRecord,
  type NamedSighting,
  type Sightings,
  sightingsOf,
} from '../../../clusters/project/input-record.ts';
import { wouldBeBorrowed } from '../../../clusters/project/revision.ts';
import { shortList } from '../../../core/text/wording.ts';
import type { Difference } from '../../../core/user-files/difference.ts';
import { isWithin, realPlace } from '../../../core/user-files/paths.ts';
import { fullName } from '../../../model/cluster/image-name.ts';
import type { Inputs, ProjectFolders } from '../../../model/deployment/versions.ts';
import { type AcceptPattern, withAccepted } from '../accept.ts';
import { type Sources, unlessGenerated } from './generated-inputs.ts';
import { sharedInput } from './shared-inputs.ts';

export interface RecordedOptions extends Sources {
  readonly folders: ProjectFolders;
  /** The candidate's inputs, for each topology. */
  readonly inputs: readonly Inputs[];
  readonly accept: readonly AcceptPattern[];
}

/**
 * Compares the `shared` inputs with this host's record. One that is the same is no difference, one
 * that has changed is not judged, and one without a record stays `shared`. The record is then
 * updated, except for the changes that are not judged. A second gate therefore reports them again,
 * until the user accepts them.
 */
export async function comparedWithRecord(
  shared: readonly Difference[],
  { folders, inputs, accept, tracked, own }: RecordedOptions,
): Promise<readonly Difference[]> {
  const home = realpathSync(folders.candidate);
  // The runs get the meaning of a Compose file itself, even if a service also mounts it.
  const definitions = inputs.flatMap((one) => one.definitions).map((path) => realPlace(path));
  const sources = {
    tracked,
    own: own.filter(({ file }) => !definitions.includes(resolve(home, file))),
  };
  const record = inputRecord({
    folder: home,
    version: folders.checkout?.commit ?? folders.baseline,
    original: folders.baseline,
  });
  const seen = await sightingsOf(inputs, record.keys);
  const now = withoutOwnFormerFiles(seen, folders);
  const stateOf = ([key, sighting]: Part): InputState => record.stateOf(key, sighting);
  const hasChanged = (part: Part): boolean => ['changed', 'added'].includes(stateOf(part));
  const groups = shared.map((about) => ({ about, parts: partsOf(about.file, now, home) }));
  const grouped = new Set(groups.flatMap(({ parts }) => parts));
  const former = now.filter((part) => part[1].isFormer && !grouped.has(part) && hasChanged(part));
  const next = new Map(seen);
  const differences = [...groups, ...byFolder(former, folders)].flatMap(({ about, parts }) => {
    const place = realPlace(resolve(home, about.file));
    const changed = parts.filter(hasChanged);
    if (changed.length === 0) {
      const isFile = parts.every(([key]) => isAbsolute(key)) && existsSync(place);
      const isSame =
        (isFile || parts.length > 0) &&
        parts.every((part) => stateOf(part) === 'same' || part[1].value === undefined);
      if (isSame) return [];
      const paths = parts.map(([key]) => key);
      return withAccepted(isFile ? unlessGenerated(about, paths, sources) : about, accept);
    }
    const changes = changed.map((part) => {
      const [key, { value }] = part;
      const name = isAbsolute(key) ? relative(place, key) : key;
      const isWhole = ['', about.file, fullName(about.file)].includes(name);
      return `${value === undefined ? 'removed' : stateOf(part)}${isWhole ? '' : ` ${name}`}`;
    });
    const judged = withAccepted(
      { file: about.file, change: shortList(changes), status: 'not judged', reason: CHANGED },
      accept,
    );
    if (judged.status === 'not judged') for (const [key] of changed) next.delete(key);
    return judged;
  });
  record.update(next);
  return differences;
}

/** A file, an image or a value, with its key in the record. */
type Part = readonly [key: string, sighting: NamedSighting];

const CHANGED =
  'it differs from this host’s record, and no run can give the baseline its old state';

/** The record has every file. Of those that the project no longer names, only the shared ones matter. */
function withoutOwnFormerFiles(
  seen: Sightings,
  { baseline, candidate, checkout }: ProjectFolders,
): readonly Part[] {
  const trees = checkout ? [checkout.top] : [candidate, baseline].map((one) => realpathSync(one));
  const inside = [...seen].flatMap(([key, { isFormer }]) =>
    isFormer && trees.some((tree) => isWithin(key, tree)) ? key : [],
  );
  const own = new Set(inside).difference(
    new Set(checkout && wouldBeBorrowed(inside, checkout.top)),
  );
  return [...seen].filter(([key]) => !own.has(key));
}

/** The files below a path, the images of a pattern, or a single one. */
function partsOf(name: string, all: readonly Part[], home: string): readonly Part[] {
  const named = all.filter(([, { input }]) => input === name);
  if (named.length > 0) return named;
  const paths = [resolve(home, name), realPlace(resolve(home, name))];
  const folders = paths.map((path) => join(path, '/'));
  return all.filter(([key]) => paths.includes(key) || folders.some((one) => key.startsWith(one)));
}

/** The files of a removed folder are one input. */
function byFolder(
  files: readonly Part[],
  { candidate, checkout }: ProjectFolders,
): readonly { readonly about: Difference; readonly parts: readonly Part[] }[] {
  const topmost = (path: string): string =>
    existsSync(dirname(path)) ? path : topmost(dirname(path));
  const near = (path: string): string =>
    checkout && isWithin(path, checkout.top) ? relative(realpathSync(candidate), path) : path;
  return [...Map.groupBy(files, ([key]) => topmost(key))].map(([path, parts]) => ({
    parts,
    about: sharedInput(near(path), 'git does not track it'),
  }));
}
