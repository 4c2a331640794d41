import { appendFileSync, mkdirSync, mkdtempSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { monotonicClock } from '../../../lib/core/async/clock.ts';
import { seededRandom } from '../../../lib/core/async/random.ts';
import { reportOf } from '../../../lib/core/verdict/report.ts';
import { measures } from '../../../lib/measures/index.ts';
import { jsonReport } from '../../../lib/reporters/json.ts';
import type { Results } from '../../../lib/reporters/results-schema.ts';
import { readStore, storePath, storeRun } from '../../../lib/runner/reports/run-store.ts';
import { writeTrend } from '../../../lib/runner/reports/write-trend.ts';
import { runInMemory } from '../../../lib/simulation/run-in-memory.ts';

export interface TrendSpeed {
  readonly runs: number;
  readonly storeBytes: number;
  readonly pageBytes: number;
  /** The time to read the store and write the page, as `blackstart trend` does. */
  readonly ms: number;
  /** The time that this adds to the end of one more run. */
  readonly addMs: number;
}

/** About as many scenarios as `npm test` has, each with as many faults as a rolling restart. */
const SCENARIOS = 60;
const FAULTS = 3;

/** The size and speed of a store with this many runs, using realistic results. */
export async function trendSpeed(runs: number): Promise<TrendSpeed> {
  const reports = mkdtempSync(join(tmpdir(), 'blackstart-bench-'));
  try {
    const { history } = await runInMemory();
    const results = jsonReport(reportOf(history, measures));
    for (let index = 0; index < runs; index += 1) write(reports, varied(results, index));
    const startedAt = monotonicClock.now();
    const { html } = writeTrend(reports, readStore(reports));
    const ms = monotonicClock.now() - startedAt;
    const one = varied(results, runs);
    const folder = join(reports, folderOf(one));
    mkdirSync(folder);
    writeFileSync(join(folder, 'results.json'), JSON.stringify(one));
    const addedAt = monotonicClock.now();
    storeRun(folder);
    writeTrend(reports, readStore(reports));
    const addMs = monotonicClock.now() - addedAt;
    const [storeBytes, pageBytes] = [storePath(reports), html].map((path) => statSync(path).size);
    return { runs, storeBytes: storeBytes ?? 0, pageBytes: pageBytes ?? 0, ms, addMs };
  } finally {
    rmSync(reports, { recursive: true });
  }
}

const folderOf = ({ run, scenario }: Results): string => `${run}-${scenario}`;

function write(reports: string, results: Results): void {
  const line = JSON.stringify({ folder: folderOf(results), results });
  appendFileSync(storePath(reports), `${line}\n`);
}

/** A copy of a run with a different start time and slightly different recovery times. */
function varied(results: Results, index: number): Results {
  const random = seededRandom(index, 'trend');
  const startedAt = new Date(Date.UTC(2026, 0, 1) + index * 600_000).toISOString();
  const run = `${startedAt.slice(0, 19).replaceAll(/[-:]/g, '').replace('T', '-')}-aaaa`;
  const measurements = Array.from({ length: FAULTS }, (_, injection) =>
    results.measurements.map((one): Results['measurements'][number] => {
      const subject =
        one.subject.blow === undefined ? one.subject : { ...one.subject, blow: injection };
      return one.status === 'known'
        ? { ...one, subject, value: one.value * (0.9 + 0.2 * random.next()) }
        : { ...one, subject };
    }),
  ).flat();
  return { ...results, run, startedAt, measurements, scenario: `toy-${index % SCENARIOS}` };
}
