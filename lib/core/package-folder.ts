import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

/** The folder in which Blackstart is installed, with its images, fixtures and suites. */
export const packageFolder = dirname(dirname(dirname(fileURLToPath(import.meta.url))));

/** A configuration folder that is bundled with Blackstart. */
export const fixtureFolder = (name: string): string => join(packageFolder, 'fixtures', name);
