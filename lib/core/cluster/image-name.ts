import { isAbsolute } from 'node:path';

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
    : image;
