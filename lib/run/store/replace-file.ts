import { existsSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { threadId } from 'node:worker_threads';

/**
 * Writes a file atomically. A reader sees either the complete old content or the complete new one,
 * even if the process dies.
 */
export function replaceFile(path: string, content: string | Uint8Array): void {
  const made = `${path}.${process.pid}-${threadId}`;
  try {
    writeFileSync(made, content);
    renameSync(made, path);
  } catch (error) {
    if (existsSync(made)) rmSync(made);
    throw error;
  }
}
