import { existsSync, readdirSync, readFileSync, renameSync, rmSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { messageOf } from '../../core/errors/errors.ts';
import { writing } from '../../core/errors/write-errors.ts';
import { runsToRead } from '../../report/trend/nights.ts';
import { parseStoreLine } from '../../report/trend/parse-store.ts';
import type { StoredRun } from '../../report/trend/stored-run.ts';
import { appendToReportFile, writeReportFile } from './report-file.ts';
import { openStore, readIndex, removeIndex, type StoreIndex } from './store-index.ts';

/**
 * The file in a reports folder that has the results of all its runs, one line each. The run folders
 * are the source of truth, and missing lines are rebuilt from them, so it needs no lock or
 * database. Each line has all of results.json, because later versions may show more of old runs.
 */
export const storePath = (reports: string): string => join(reports, 'runs.jsonl');

/** The content of a store, and the repairs that reading it needed. */
export interface Store extends StoreIndex {
  /** The runs that the trend needs in full, oldest first. */
  readonly runs: readonly StoredRun[];
  /** Runs whose line was missing, for example after a crash, and was rebuilt from their folder. */
  readonly added: readonly string[];
}

/** Adds a run's results.json to the store in its parent folder. */
export function storeRun(folder: string): void {
  append(storePath(dirname(folder)), lineOf(folder));
}

/** Reads the store. Missing runs are added from their folders first. */
export function readStore(reports: string): Store {
  const path = storePath(reports);
  const before = readIndex(path);
  const known = new Set(before.entries.map(({ folder }) => folder));
  const { added, unreadable } = addFolders(reports, { known, to: path });
  const index = added.length === 0 ? before : readIndex(path);
  return { ...withRuns(path, index), added, damage: [...index.damage, ...unreadable] };
}

/**
 * Rebuilds the store from the run folders, atomically. The line of a run whose folder is gone is
 * kept, because nothing else is left of that run.
 */
export function rebuildStore(reports: string): Store {
  const path = storePath(reports);
  const made = join(reports, `runs.${process.pid}.jsonl`);
  using cleanUp = new DisposableStack();
  cleanUp.defer(() => rmSync(made, { force: true }));
  writeReportFile(made, '');
  removeIndex(path);
  const gone = readIndex(path).entries.filter(({ folder }) => !hasResults(reports, folder));
  const old = gone.length === 0 ? undefined : cleanUp.use(openStore(path));
  for (const place of gone) appendToReportFile(made, `${old?.read(place).toString().trimEnd()}\n`);
  const { added, unreadable } = addFolders(reports, { known: new Set(), to: made });
  writing(path, () => renameSync(made, path));
  removeIndex(path);
  return { ...withRuns(path, readIndex(path)), added, damage: unreadable };
}

/** A line that is not where the index says has been edited, so the index is made again. */
function withRuns(path: string, index: StoreIndex): Pick<Store, 'entries' | 'runs'> {
  const { entries } = index;
  if (entries.length === 0) return { entries, runs: [] };
  using file = openStore(path);
  const wanted = runsToRead(entries);
  const runs = wanted
    .map((place) => parseStoreLine(file.read(place).toString()))
    .filter((run) => typeof run !== 'string');
  if (wanted.every(({ folder }, at) => runs[at]?.folder === folder)) return { entries, runs };
  removeIndex(path);
  return withRuns(path, readIndex(path));
}

const hasResults = (reports: string, folder: string): boolean =>
  existsSync(join(reports, folder, 'results.json'));

/** Appends the runs that have a folder and are not known. `latest` is a link to one, or a copy. */
function addFolders(
  reports: string,
  { known, to }: { readonly known: ReadonlySet<string>; readonly to: string },
): { readonly added: readonly string[]; readonly unreadable: readonly string[] } {
  const folders = readdirSync(reports, { withFileTypes: true })
    .filter((entry) => entry.isDirectory() && entry.name !== 'latest')
    .filter(({ name }) => !known.has(name) && hasResults(reports, name))
    .map(({ name }) => name);
  const [added, unreadable]: [string[], string[]] = [[], []];
  for (const folder of folders.toSorted()) {
    const { line, problem } = checkedLine(join(reports, folder));
    if (line === undefined) unreadable.push(`${folder}/results.json: ${problem}`);
    else {
      append(to, line);
      added.push(folder);
    }
  }
  return { added, unreadable };
}

function checkedLine(folder: string): { readonly line?: string; readonly problem?: string } {
  try {
    const line = lineOf(folder);
    const run = parseStoreLine(line);
    return typeof run === 'string' ? { problem: `it ${run}` } : { line };
  } catch (error) {
    return { problem: messageOf(error) };
  }
}

function lineOf(folder: string): string {
  const results: unknown = JSON.parse(readFileSync(join(folder, 'results.json'), 'utf8'));
  return JSON.stringify({ folder: basename(folder), results });
}

/** There is no fsync, because a lost line is rebuilt from the run's folder. */
const append = (path: string, line: string): void => appendToReportFile(path, `${line}\n`);
