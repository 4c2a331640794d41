import type Docker from 'dockerode';
import { matchesText } from '../../../core/user-files/file-patterns.ts';
import { imageMissing } from '../../../model/cluster/image-name.ts';

/** A host outside the deployment. In `packageSources`, its name may begin with `*.`. */
export interface Source {
  readonly host: string;
  readonly ports: readonly number[];
}

export const WEB_PORTS: readonly number[] = [80, 443];

/**
 * The /24 from which outside hosts get their addresses in a run. It was reserved for 6to4 relays, so no inventory uses
 * it.
 */
export const STAND_INS = '192.88.99';

/** The name server of the package proxy. */
export const PROXY_RESOLVER = `${STAND_INS}.254`;

/** Parses `host` or `host:port`. */
export function sourceOf(text: string): Source {
  const [host = '', port] = text.toLowerCase().split(':');
  return { host, ports: port === undefined ? WEB_PORTS : [Number(port)] };
}

/** A registry, with the name that it has in the names of images. */
export interface Registry extends Source {
  readonly name: string;
}

export const registriesOf = (images: readonly string[]): readonly Registry[] =>
  [...new Set(images.map((image) => withRegistry(image).replace(/\/.*/, '')))].map((name) => ({
    name,
    ...sourceOf(name === 'docker.io' ? 'registry-1.docker.io' : name),
  }));

/** The name of an image with its registry, by Docker's rules. */
function withRegistry(image: string): string {
  const hasRegistry = /^([^/*]*[.:][^/*]*|localhost)\//.test(image);
  return (hasRegistry ? image : `docker.io/${image}`).replace(
    /^docker\.io\/(?=[^/]+$)/,
    '$&library/',
  );
}

/** Whether an entry of `containerImages` means this tagged image. Without a tag, it means all tags. */
export function isImageOf(pattern: string, image: string): boolean {
  const tagged = /:[^/]+$/.test(pattern) ? pattern : `${pattern}:*`;
  return matchesText(withRegistry(image), withRegistry(tagged));
}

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
    (tags ?? [])
      .filter((tag) => !tag.startsWith('<'))
      .map((tag) => [withRegistry(tag), id] as const),
  );
  const found = patterns.flatMap((pattern) => {
    const own = all.filter(([name]) => isImageOf(pattern, name));
    if (own.length > 0) return own;
    throw imageMissing(pattern);
  });
  return new Map(found.toSorted(([one], [other]) => (one < other ? -1 : 1)));
}
