import { appendFileSync, mkdirSync, mkdtempSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { chromium } from 'playwright-core';
import { monotonicClock } from '../../../lib/core/async/clock.ts';
import { seededRandom } from '../../../lib/core/async/random.ts';
import { reportOf } from '../../../lib/core/verdict/report.ts';
import { measures } from '../../../lib/judge/measures/index.ts';
import { runInMemory } from '../../../lib/platforms/simulated/run-in-memory.ts';
import { jsonReport } from '../../../lib/report/json.ts';
import type { Results } from '../../../lib/report/results-schema.ts';
import { readStore, storePath, storeRun } from '../../../lib/run/store/run-store.ts';
import { writeTrend } from '../../../lib/run/store/write-trend.ts';
import { findChromium } from '../browser/chromium.ts';
import { elapsed } from '../timing.ts';

export interface TrendSpeed {
  readonly runs: number;
  readonly storeBytes: number;
  readonly pageBytes: number;
  /** The time to index the whole store and write the page, as `blackstart trend` does once. */
  readonly ms: number;
  /** The time to open the page in a browser; undefined without one. */
  readonly openMs: number | undefined;
  /** The time that this adds to the end of one more run. */
  readonly addMs: number;
}

/** About as many scenarios as `npm test` has, each with as many faults as a rolling restart. */
const SCENARIOS = 60;
const FAULTS = 3;

const RUNS_A_NIGHT = 1_000;

/** The size and speed of a store with this many runs, a thousand each night, using realistic results. */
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
    return {
      runs,
      storeBytes: storeBytes ?? 0,
      pageBytes: pageBytes ?? 0,
      ms,
      addMs,
      openMs: await openTime(html),
    };
  } finally {
    rmSync(reports, { recursive: true });
  }
}

async function openTime(path: string): Promise<number | undefined> {
  const executablePath = findChromium(process.env);
  if (executablePath === undefined) return undefined;
  await using browser = await chromium.launch({ executablePath });
  const page = await browser.newPage();
  return await elapsed(async () => {
    await page.goto(pathToFileURL(path).href);
    await page.locator('.matrix .row').last().boundingBox();
  });
}

/** A year of nightly runs. Its store takes several gigabytes in the temporary folder. */
export async function trendOfYear(): Promise<string> {
  const { runs, storeBytes, pageBytes, ms, addMs, openMs } = await trendSpeed(365 * RUNS_A_NIGHT);
  const seconds = (of: number | undefined) =>
    of === undefined ? 'unknown (no browser)' : `${(of / 1_000).toFixed(1)} s`;
  return [
    `${runs.toLocaleString('en')} runs: a store of ${(storeBytes / 1e9).toFixed(1)} GB, a page of ${(pageBytes / 1e6).toFixed(1)} MB`,
    `the page is written in ${seconds(addMs)} with the index, and in ${seconds(ms)} without it`,
    `it opens in ${seconds(openMs)}\n  target: 2 s`,
  ].join('\n');
}

const folderOf = ({ run, scenario }: Results): string => `${run}-${scenario}`;

function write(reports: string, results: Results): void {
  const line = JSON.stringify({ folder: folderOf(results), results });
  appendFileSync(storePath(reports), `${line}\n`);
}

/** A copy of a run with a different start time and slightly different recovery times. */
function varied(results: Results, index: number): Results {
  const random = seededRandom(index, 'trend');
  const startedAt = new Date(
    Date.UTC(2026, 0, 1) +
      Math.floor(index / RUNS_A_NIGHT) * 86_400_000 +
      (index % RUNS_A_NIGHT) * 1_000,
  ).toISOString();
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
  const verdict = random.next() < 0.01 ? 'fail' : 'pass';
  return {
    ...results,
    run,
    startedAt,
    measurements,
    verdict,
    scenario: `toy-${index % SCENARIOS}`,
  };
}
