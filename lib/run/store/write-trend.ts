import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { Progress } from '../../core/async/progress.ts';
import { messageOf } from '../../core/errors/errors.ts';
import { trendPage } from '../../report/trend/page.ts';
import { type Trend, trendOf } from '../../report/trend/trend.ts';
import { writeReportFile } from './report-file.ts';
import { readStore, type Store, storeRun } from './run-store.ts';

/** The trend page and the data that it shows. */
export interface WrittenTrend {
  readonly trend: Trend;
  /** The path of the page. */
  readonly html: string;
}

/** Writes the trend page for all runs in a reports folder, atomically. */
export function writeTrend(
  reports: string,
  { runs, entries, damage }: Store,
  write: (path: string, text: string) => void = writeReportFile,
): WrittenTrend {
  const trend = trendOf(runs, entries);
  const html = join(reports, 'index.html');
  const hasPage = (folder: string) => existsSync(join(reports, folder, 'report.html'));
  write(html, trendPage(trend, { damage, hasPage }));
  return { trend, html };
}

/**
 * Adds a finished run to the store and the trend page. A write error does not fail the run. It is
 * reported as a progress line, and the next `blackstart trend` catches up.
 */
export function addToTrend(folder: string, progress: Progress): void {
  try {
    storeRun(folder);
    const reports = dirname(folder);
    writeTrend(reports, readStore(reports));
  } catch (error) {
    progress(`index.html: not updated, ${messageOf(error)}; next: blackstart trend`);
  }
}
