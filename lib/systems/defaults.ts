import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { configTexts } from '../core/config-texts.ts';
import type { Texts } from '../core/found-setting.ts';

/**
 * What a product takes where no file says anything, as files of its own: the servers of our images were asked
 * (defaults.docker.test.ts), unless a file names a manual. Nothing where none was.
 */
export function defaultsOf(system: string): Texts {
  const folder = join(import.meta.dirname, system, 'defaults');
  return existsSync(folder) ? configTexts(folder) : new Map();
}
