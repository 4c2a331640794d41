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
import { encodeText } from '../text/encoding.ts';
import { MASKED_YAML } from '../text/mask-file.ts';

// A run needs its scenario and its configuration with their secrets, but CI uploads the reports. So
// the reports get a masked file, the stand-in. The unmasked copy is kept in the user's private
// cache for as long as the stand-in exists.

const cache = (): string =>
  join(process.env['XDG_CACHE_HOME'] || join(homedir(), '.cache'), 'blackstart', 'unmasked');

/** The name of the file, next to a copy, that holds the path of its stand-in. */
const STAND_IN = 'stand-in';

/**
 * The path of a stand-in's unmasked copy. It depends on the stand-in's text, so an edited stand-in
 * has no copy.
 */
const copyPathOf = (standIn: string): string =>
  join(cache(), digest([realpathSync(standIn), readFileSync(standIn, 'utf8')]), 'copy');

/**
 * Stores the unmasked copy of a stand-in: one file, or a folder with these files. Returns the path
 * of the copy.
 */
export function keepUnmasked(
  standIn: string,
  content: string | ReadonlyMap<string, string>,
): string {
  removeUnmasked('orphans');
  const copy = copyPathOf(standIn);
  mkdirSync(dirname(copy), { recursive: true, mode: 0o700 });
  writeFileSync(join(dirname(copy), STAND_IN), realpathSync(standIn));
  rmSync(copy, { recursive: true, force: true });
  if (typeof content === 'string') writeFileSync(copy, content);
  else {
    for (const [name, text] of content) {
      mkdirSync(dirname(join(copy, name)), { recursive: true });
      writeFileSync(join(copy, name), encodeText(text));
    }
  }
  return copy;
}

/** The path of the unmasked copy of a YAML file, if this host has one. Otherwise the path itself. */
export function unmaskedPath(path: string): string {
  const copy = isMasked(path) ? copyPathOf(path) : path;
  return existsSync(copy) ? copy : path;
}

/** Whether a YAML file starts with the comment that its secrets are masked. */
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

/**
 * Reads only regular files below 16 MiB: a pipe can be read only once, and a larger file is not a
 * scenario.
 */
function textOf(path: string): string | undefined {
  try {
    const stats = statSync(path);
    return stats.isFile() && stats.size < 2 ** 24 ? readFileSync(path, 'utf8') : undefined;
  } catch {
    return undefined;
  }
}
