import { renameSync, rmSync, writeFileSync } from 'node:fs';
import { threadId } from 'node:worker_threads';

/**
 * Writes a file atomically. A reader sees either the complete old content or the complete new one,
 * even if the process dies.
 */
export function replaceFile(path: string, text: string): void {
  const made = `${path}.${process.pid}-${threadId}`;
  try {
    writeFileSync(made, text);
    renameSync(made, path);
  } finally {
    rmSync(made, { force: true });
  }
}
