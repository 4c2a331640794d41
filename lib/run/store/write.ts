import { existsSync, lstatSync, renameSync, rmSync, symlinkSync, unlinkSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import type { HarnessError } from '../../core/errors/errors.ts';
import { writing } from '../../core/errors/write-errors.ts';
import type { Report } from '../../judge/verdict/report.ts';
import { htmlReport } from '../../report/html/index.ts';
import { jsonReport } from '../../report/json.ts';
import { junitReport } from '../../report/junit.ts';
import { openMetricsReport } from '../../report/metrics/openmetrics.ts';
import { markdownReport } from '../../report/run/document.ts';
import { writeResultFile } from './report-file.ts';

export interface ReportFiles {
  readonly html: string;
  readonly json: string;
  readonly junit: string;
  readonly summary: string;
  readonly metrics: string;
}

/** The paths of the reports in a run's folder. */
export const reportFiles = (folder: string): ReportFiles => ({
  html: join(folder, names.html),
  json: join(folder, names.json),
  junit: join(folder, names.junit),
  summary: join(folder, names.summary),
  metrics: join(folder, names.metrics),
});

/** Writes as many of a run's reports as its folder takes, replacing existing ones. Returns the first failure. */
export const writeReportFiles = (
  report: Report,
  folder: string,
  texts = reportTexts(report),
): HarnessError | undefined =>
  Object.entries(texts)
    .map(([name, text]) => writeResultFile(join(folder, name), text))
    .find((error) => error !== undefined);

const names = {
  html: 'report.html',
  json: 'results.json',
  junit: 'junit.xml',
  summary: 'summary.md',
  metrics: 'metrics.prom',
} satisfies ReportFiles;

/** The reports of a run, by the names of their files. */
export const reportTexts = (report: Report): Readonly<Record<string, string>> => ({
  [names.html]: htmlReport(report),
  [names.json]: `${JSON.stringify(jsonReport(report), null, 2)}\n`,
  [names.junit]: junitReport(report),
  [names.summary]: markdownReport(report),
  [names.metrics]: openMetricsReport(report),
});

/** Points reports/latest to a run's folder. It replaces the link atomically, because two runs may end at the same time. */
export function pointLatestTo(folder: string): void {
  const [made, latest] = [`${folder}.latest`, join(dirname(folder), 'latest')];
  writing(latest, () => {
    // A CI's artifact has a copy of the run in place of the link.
    if (existsSync(join(latest, names.json)) && lstatSync(latest).isDirectory())
      rmSync(latest, { recursive: true, force: true });
    try {
      symlinkSync(basename(folder), made);
      renameSync(made, latest);
    } catch (error) {
      // The old link would show the verdict of an earlier run as that of this one.
      for (const path of [made, latest])
        if (lstatSync(path, { throwIfNoEntry: false })?.isSymbolicLink()) unlinkSync(path);
      throw error;
    }
  });
}
