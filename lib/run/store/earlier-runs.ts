import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { median } from '../../core/lists.ts';
import { isRecord, tryParseJson } from '../../core/text/json.ts';
import { openStore } from './store-index.ts';

/** The durations of recent runs on this host. */
export interface EarlierRuns {
  /** The number and median duration of complete runs of the same scenario. */
  readonly same: { readonly runs: number; readonly medianMs: number } | undefined;
  /** The median time to form this topology, and the median time of its final reads. */
  readonly around:
    | { readonly runs: number; readonly formMs: number; readonly finalMs: number }
    | undefined;
}

/** Finds the earlier runs of a scenario. */
export type EarlierRunsFinder = (wanted: Pick<Run, 'scenario' | 'topology'>) => EarlierRuns;

/** How many of the newest folders are read, so that a plan takes the same time however many runs are stored. */
const NEWEST = { ofScenario: 5, ofAll: 100 };

/** Reading more histories takes longer and adds little. */
const MAX_HISTORIES_READ = 3;

/** Reads the newest run folders, each at most once. Incomplete and damaged runs are ignored. */
export function earlierRunsIn(reports: string): EarlierRunsFinder {
  const names = runFoldersIn(reports);
  const results = new Map<string, readonly Run[]>();
  const phases = new Map<string, readonly PhaseTimes[]>();
  return ({ scenario, topology }) => {
    const own = names.filter((name) => name.endsWith(`-${scenario}`)).slice(-NEWEST.ofScenario);
    const runs = [...new Set([...own, ...names.slice(-NEWEST.ofAll)])]
      .toSorted()
      .flatMap((name) => results.getOrInsertComputed(join(reports, name), resultsIn))
      .filter((run) => run.topology === topology);
    const same = runs.filter((run) => run.scenario === scenario).slice(-NEWEST.ofScenario);
    const around = runs
      .slice(-MAX_HISTORIES_READ)
      .flatMap(({ folder }) => phases.getOrInsertComputed(folder, phaseTimesIn));
    return {
      same:
        same.length === 0
          ? undefined
          : { runs: same.length, medianMs: median(same.map(({ durationMs }) => durationMs)) },
      around:
        around.length === 0
          ? undefined
          : {
              runs: around.length,
              formMs: median(around.map(({ formMs }) => formMs)),
              finalMs: median(around.map(({ finalMs }) => finalMs)),
            },
    };
  };
}

interface Run {
  readonly folder: string;
  readonly scenario: string;
  readonly topology: string;
  readonly durationMs: number;
  readonly verdict: string;
}

/** Oldest first, because the name of a run starts with its time. `latest` and the folders of gates start with a word. */
export const runFoldersIn = (reports: string): readonly string[] =>
  existsSync(reports)
    ? readdirSync(reports, { withFileTypes: true })
        .filter((entry) => entry.isDirectory() && /^\d/.test(entry.name))
        .map(({ name }) => name)
        .toSorted()
    : [];

export function resultsIn(folder: string): readonly Run[] {
  const path = join(folder, 'results.json');
  if (!existsSync(path)) return [];
  const found = tryParseJson(readFileSync(path, 'utf8'));
  if (!isRecord(found)) return [];
  const { scenario, durationMs, verdict, topology } = found;
  const isComplete = verdict === 'pass' || verdict === 'fail' || verdict === 'unknown';
  const name = isRecord(topology) ? topology['name'] : undefined;
  if (!isComplete || typeof scenario !== 'string' || typeof durationMs !== 'number') return [];
  return typeof name === 'string'
    ? [{ folder, scenario, topology: name, durationMs, verdict }]
    : [];
}

/** The durations of the first and the last phase of a run. */
interface PhaseTimes {
  readonly formMs: number;
  readonly finalMs: number;
}

/** How much of each end of a history is searched, in turn. The history of a long run has gigabytes between them. */
const END_BYTES = [2 ** 20, 2 ** 23, 2 ** 26];

function phaseTimesIn(folder: string): readonly PhaseTimes[] {
  try {
    return searchEnds(join(folder, 'history.jsonl'));
  } catch {
    return [];
  }
}

function searchEnds(path: string): readonly PhaseTimes[] {
  const { size } = statSync(path);
  using file = openStore(path);
  for (const length of END_BYTES) {
    const first = timesIn(file.read({ offset: 0, length }));
    const last = timesIn(file.read({ offset: Math.max(0, size - length), length }));
    const formMs = Number(first.get('steady')) - Number(first.get('form'));
    const finalMs = Number(last.get('end')) - Number(last.get('final'));
    if (!Number.isNaN(formMs + finalMs)) return [{ formMs, finalMs }];
    if (length >= size) break;
  }
  return [];
}

/** The start of each phase in a part of a history, and the `end` of the run. No other line is decoded. */
function timesIn(part: Buffer): ReadonlyMap<unknown, unknown> {
  const times = new Map<unknown, unknown>();
  for (const mark of ['"type":"phase"', '"type":"end"']) {
    for (let at = part.indexOf(mark); at !== -1; at = part.indexOf(mark, at + 1)) {
      const [start, end] = [part.lastIndexOf('\n', at) + 1, part.indexOf('\n', at)];
      const event = tryParseJson(part.toString('utf8', start, end === -1 ? undefined : end));
      if (isRecord(event)) times.set(event['phase'] ?? event['type'], event['t']);
    }
  }
  return times;
}
