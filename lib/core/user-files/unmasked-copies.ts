import {
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  realpathSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { homedir } from 'node:os';
import { dirname, join } from 'node:path';
import { digest } from '../text/digest.ts';
import { MASKED_YAML } from '../text/mask-file.ts';

// A run needs its scenario and its configuration with their secrets. CI uploads the reports, so such a file is kept in
// the user's private cache, for as long as the file that stands for it in the reports exists.

const cache = (): string =>
  join(process.env['XDG_CACHE_HOME'] || join(homedir(), '.cache'), 'blackstart', 'unmasked');

/** A file with the path of the stand-in. */
const STAND_IN = 'stand-in';

/** Where the copy for a stand-in is. An edited stand-in has none. */
const copyPathOf = (standIn: string): string =>
  join(cache(), digest([realpathSync(standIn), readFileSync(standIn, 'utf8')]), 'copy');

/** Keeps a file, or a folder with these files, for a file of the reports. Returns the path of the copy. */
export function keepUnmasked(
  standIn: string,
  content: string | ReadonlyMap<string, string>,
): string {
  removeUnmasked('orphans');
  const copy = copyPathOf(standIn);
  mkdirSync(dirname(copy), { recursive: true, mode: 0o700 });
  writeFileSync(join(dirname(copy), STAND_IN), realpathSync(standIn));
  rmSync(copy, { recursive: true, force: true });
  for (const [name, text] of typeof content === 'string' ? [['', content] as const] : content) {
    mkdirSync(dirname(join(copy, name)), { recursive: true });
    writeFileSync(join(copy, name), text);
  }
  return copy;
}

/** The path of the unmasked copy of a YAML file, if this host has one. Otherwise the path itself. */
export function unmaskedPath(path: string): string {
  const copy = isMasked(path) ? copyPathOf(path) : path;
  return existsSync(copy) ? copy : path;
}

/** Whether a YAML file says that it lacks its secrets. */
export const isMasked = (path: string): boolean => textOf(path)?.startsWith(MASKED_YAML) === true;

/** Removes all copies, or those whose stand-in is gone. */
export function removeUnmasked(which: 'all' | 'orphans'): void {
  for (const name of existsSync(cache()) ? readdirSync(cache()) : []) {
    // Without this path, another process is just writing the copy.
    const standIn = textOf(join(cache(), name, STAND_IN));
    if (which === 'all' || (standIn && !existsSync(standIn)))
      rmSync(join(cache(), name), { recursive: true, force: true });
  }
}

/** A pipe can be read only once, and a large file is no scenario. */
function textOf(path: string): string | undefined {
  try {
    const stats = statSync(path);
    return stats.isFile() && stats.size < 2 ** 24 ? readFileSync(path, 'utf8') : undefined;
  } catch {
    return undefined;
  }
}
