import { readdirSync, readFileSync, readlinkSync, rmSync, statSync } from 'node:fs';
import { basename, join } from 'node:path';
import { monotonicClock } from '../../core/async/clock.ts';
import { writing } from '../../core/errors/write-errors.ts';

/** Which run folders to keep: the newest so many, or those that started within a time. */
export type Keep = { readonly newest: number } | { readonly withinMs: number };

export interface PrunedFolder {
  readonly folder: string;
  readonly bytes: number;
}

export interface Pruning {
  /** The removed folders. In `find` mode, the folders that would be removed. */
  readonly removed: readonly PrunedFolder[];
  /** Folders that are named like a run but are not removed, with the reason. */
  readonly left: readonly { readonly folder: string; readonly why: string }[];
}

export interface PruneOptions {
  readonly keep: Keep;
  /** `find` removes nothing. */
  readonly mode: 'remove' | 'find';
  /** If set, no other folder is removed. */
  readonly only?: ReadonlySet<string> | undefined;
  /** Milliseconds since the Unix epoch. */
  readonly now?: number;
}

/**
 * Removes the folders of old runs, with their history, logs and reports. A folder counts as a run
 * only if its results.json names that run. Other content is never touched, nor is the run that
 * `latest` points to. The lines in runs.jsonl stay.
 */
export function pruneRuns(
  reports: string,
  { keep, mode, only, now = monotonicClock.wallTime() }: PruneOptions,
): Pruning {
  const candidates = readdirSync(reports, { withFileTypes: true })
    .filter((entry) => entry.isDirectory() && RUN_FOLDER_NAME.test(entry.name))
    .map(({ name: folder }) => ({ folder, startedAt: startOf(reports, folder) }));
  const runs = candidates
    .flatMap(({ folder, startedAt }) => (startedAt === undefined ? [] : [{ folder, startedAt }]))
    .toSorted((one, other) => other.startedAt - one.startedAt);
  const latest = latestOf(reports);
  const old = runs.filter(({ startedAt }, index) => !isKept(keep, index, now - startedAt));
  const removed = old
    .filter(({ folder }) => folder !== latest && only?.has(folder) !== false)
    .map(({ folder }) => ({ folder, bytes: sizeOf(join(reports, folder)) }));
  if (mode === 'remove')
    for (const path of removed.map(({ folder }) => join(reports, folder)))
      writing(path, () => remove(path));
  const undated = candidates.filter(({ startedAt }) => startedAt === undefined);
  return {
    removed,
    left: [
      ...undated.map(({ folder }) => ({
        folder,
        why: 'it has no valid results.json: the run is still going, or it crashed',
      })),
      ...old
        .filter(({ folder }) => folder === latest)
        .map(({ folder }) => ({ folder, why: 'latest points to it' })),
      ...old
        .filter(({ folder }) => folder !== latest && only?.has(folder) === false)
        .map(({ folder }) => ({ folder, why: 'runs.jsonl could not take its results' })),
    ],
  };
}

/** An id from `newRunId`, followed by the scenario's name. */
const RUN_FOLDER_NAME = /^\d{8}-\d{6}-[0-9a-z]{4,6}-./;

/**
 * When the run in this folder started, in ms since the Unix epoch. Undefined if it is not a run
 * folder.
 */
function startOf(reports: string, folder: string): number | undefined {
  try {
    const results = JSON.parse(readFileSync(join(reports, folder, 'results.json'), 'utf8'));
    const { format, run, scenario, startedAt } = results;
    const isOurs = format === 'blackstart-results' && `${run}-${scenario}` === folder;
    const at = Date.parse(startedAt);
    return isOurs && !Number.isNaN(at) ? at : undefined;
  } catch {
    return undefined;
  }
}

function isKept(keep: Keep, index: number, ageMs: number): boolean {
  return 'newest' in keep ? index < keep.newest : ageMs <= keep.withinMs;
}

function latestOf(reports: string): string | undefined {
  try {
    return basename(readlinkSync(join(reports, 'latest')));
  } catch {
    return undefined;
  }
}

const sizeOf = (folder: string): number =>
  readdirSync(folder, { withFileTypes: true, recursive: true })
    .filter((entry) => entry.isFile())
    .reduce((sum, { parentPath, name }) => sum + statSync(join(parentPath, name)).size, 0);

/**
 * Removes results.json last, so that an interrupted removal is still recognised and completed next
 * time.
 */
function remove(folder: string): void {
  for (const name of readdirSync(folder)) {
    if (name !== 'results.json') rmSync(join(folder, name), { recursive: true, force: true });
  }
  rmSync(folder, { recursive: true, force: true });
}
