import { dirname, join, relative, sep } from 'node:path';
import { fileURLToPath } from 'node:url';

/** The folder in which Blackstart is installed, with its images, fixtures and suites. */
export const packageFolder = dirname(dirname(dirname(fileURLToPath(import.meta.url))));

/** A configuration folder that is bundled with Blackstart. */
export const fixtureFolder = (name: string): string => join(packageFolder, 'fixtures', name);

/** Whether a file or folder comes with Blackstart, and so is not the user's. */
export const isFixture = (path: string): boolean =>
  path.startsWith(join(packageFolder, 'fixtures', sep));

export const relativeToPackage = (path: string): string => relative(packageFolder, path);
