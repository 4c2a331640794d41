import { readFileSync } from 'node:fs';

/**
 * Reads a file such as one in /proc; undefined if it is missing (no such process, or not Linux).
 */
export function readIfThere(path: string): string | undefined {
  try {
    return readFileSync(path, 'utf8');
  } catch (error) {
    if (error instanceof Error && 'code' in error) return undefined;
    throw error;
  }
}
