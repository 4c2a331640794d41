import type Docker from 'dockerode';
import { UsageError } from '../../../core/errors/errors.ts';
import { fullName, isImageOf } from './sources.ts';

/**
 * The id of each image of this host that `containerImages` means, by its full name, and sorted.
 *
 * @throws UsageError if an entry means none
 */
export async function hostImages(
  docker: Pick<Docker, 'listImages'>,
  patterns: readonly string[],
): Promise<ReadonlyMap<string, string>> {
  if (patterns.length === 0) return new Map();
  const all = (await docker.listImages()).flatMap(({ Id: id, RepoTags: tags }) =>
    (tags ?? []).filter((tag) => !tag.startsWith('<')).map((tag) => [fullName(tag), id] as const),
  );
  const found = patterns.flatMap((pattern) => {
    const own = all.filter(([name]) => isImageOf(pattern, name));
    if (own.length > 0) return own;
    throw new UsageError(
      `containerImages: expected an image ${pattern} in this host's Docker, found none`,
      { hint: 'Get it with `docker pull` or `docker load`, or name your own with `docker tag`.' },
    );
  });
  return new Map(found.toSorted(([one], [other]) => (one < other ? -1 : 1)));
}
