import { statSync } from 'node:fs';
import { join } from 'node:path';

/** Whether the path is an existing file. A symlink may be dangling or circular. */
export function isExistingFile(folder: string, path: string): boolean {
  try {
    return statSync(join(folder, path)).isFile();
  } catch {
    return false;
  }
}
