import { type StoredRun, storedRunSchema } from './stored-run.ts';

/** Parses one line of a store. Returns what is wrong with it, such as `is incomplete` after a crash. */
export function parseStoreLine(line: string): StoredRun | string {
  try {
    const { success, data, error } = storedRunSchema.safeParse(JSON.parse(line));
    if (success) return data;
    const [issue] = error.issues;
    return `is not a valid run: ${issue?.path.join('.')}: ${issue?.message}`;
  } catch {
    return 'is incomplete';
  }
}
