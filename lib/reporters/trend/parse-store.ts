import { type StoredRun, storedRunSchema } from './stored-run.ts';

/** The runs of a store, ordered by start time. */
export interface ParsedStore {
  readonly runs: readonly StoredRun[];
  /** One message for each line that could not be read. */
  readonly damage: readonly string[];
}

/**
 * Parses the lines of a store. An incomplete line, as left by a crash, is reported and skipped. If
 * several lines describe the same run, the last one wins.
 */
export function parseStore(text: string): ParsedStore {
  const lines = text.split('\n');
  const read = lines.flatMap((line, index) => (line === '' ? [] : [readLine(line, index + 1)]));
  const runs = read.filter((line) => typeof line !== 'string');
  const byFolder = new Map(runs.map((run) => [run.folder, run]));
  return {
    runs: [...byFolder.values()].toSorted(byStart),
    damage: read.filter((line) => typeof line === 'string'),
  };
}

function readLine(line: string, number: number): StoredRun | string {
  try {
    const { success, data, error } = storedRunSchema.safeParse(JSON.parse(line));
    if (success) return data;
    const [issue] = error.issues;
    return `line ${number} is not a valid run: ${issue?.path.join('.')}: ${issue?.message}`;
  } catch {
    return `line ${number} is incomplete`;
  }
}

/** Orders by start time, then by folder name, so that the order is deterministic. */
function byStart(one: StoredRun, other: StoredRun): number {
  const [a, b] = [one, other].map((run) => `${run.results.startedAt} ${run.folder}`);
  return (a ?? '') < (b ?? '') ? -1 : 1;
}
