import { existsSync, statSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';

const FILES = ['ts', 'mts', 'js', 'mjs'].map((ending) => `blackstart.config.${ending}`);

/**
 * Finds the file that defines the user's own products, in this folder or the nearest parent that
 * has one.
 */
export function findUserConfig(folder: string): string | undefined {
  const here = resolve(folder);
  const found = FILES.map((name) => join(here, name)).find((path) => existsSync(path));
  if (found !== undefined) return found;
  const above = dirname(here);
  return above === here || isWorldWritable(above) ? undefined : findUserConfig(above);
}

/**
 * Whether a folder is world-writable, like /tmp. Any user could put a file there that would then
 * run as this user.
 */
const isWorldWritable = (folder: string): boolean => (statSync(folder).mode & 0o002) !== 0;
