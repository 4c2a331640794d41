import { isAbsolute } from 'node:path';
import { UsageError } from '../../core/errors/errors.ts';

/**
 * The name of an image: its folder under images/, or the last two path segments of a user's folder.
 * The name does not depend on the location, so runs on different hosts can be compared.
 */
export const imageName = (image: string): string =>
  isAbsolute(image)
    ? image
        .split(/[\\/]/)
        .filter((part) => part !== '')
        .slice(-2)
        .map((part) => part.toLowerCase().replaceAll(/[^a-z0-9]+/g, '-'))
        .join('/')
    : [folderOfImage(image), versionOfImage(image)].filter(Boolean).join('-');

/** A version that is the user's own image has this prefix: `image:mariadb:11.4`. */
export const OWN_IMAGE = 'image:';

/** The parts of `galera@11.8`, which is the folder `galera` built for that version. */
const partsOf = (image: string): readonly string[] =>
  isAbsolute(image) ? [image] : image.split(/@(.*)/s);

export const folderOfImage = (image: string): string => partsOf(image)[0] ?? image;

/** The value of the Dockerfile's argument VERSION; undefined for its default. */
export const versionOfImage = (image: string): string | undefined =>
  ownImageOf(image) === undefined ? partsOf(image)[1] : 'own';

/** The user's image on which this one is built, if it is. */
export function ownImageOf(image: string): string | undefined {
  const [, version] = partsOf(image);
  return version?.startsWith(OWN_IMAGE) ? version.slice(OWN_IMAGE.length) : undefined;
}

/** Equal for the spellings of one image, such as `redis` and `docker.io/library/redis:latest`. */
export const fullName = (image: string): string =>
  `${image.replace(/^(index\.)?docker\.io\//, '').replace(/^library\//, '')}${/:[^/]*$/.test(image) ? '' : ':latest'}`;

export const imageMissing = (pattern: string): UsageError =>
  new UsageError(
    `containerImages: expected an image ${pattern} in this host's Docker, found none`,
    {
      hint: 'Get it with `docker pull` or `docker load`, or name your own with `docker tag`.',
    },
  );

/**
 * Resolves to a text that is equal for equal images. If `pull` is `never`, an image that this host
 * lacks is not pulled. If `name` is a function, it selects among the tags that this host has.
 */
export type IdentifyImage = (
  name: string | ((tag: string) => boolean),
  pull?: string | undefined,
) => Promise<string>;
